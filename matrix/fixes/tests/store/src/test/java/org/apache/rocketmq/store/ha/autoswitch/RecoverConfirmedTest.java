package org.apache.rocketmq.store.ha.autoswitch;

import org.apache.rocketmq.store.DefaultMessageStore;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class RecoverConfirmedTest extends ReplicaTestBase {
    @Test
    public void queuesNothingUnconfirmed() throws Exception {
        DefaultMessageStore master = promote(open(1), 1, 1L, 2L);
        master.setConfirmOffset(put(master, 3));
        put(master, 2);
        master.shutdown();
        assertEquals(3, entries(open(1)));
    }

    @Test
    public void dispatchesAMessageThatWasHalfConfirmed() throws Exception {
        DefaultMessageStore master = promote(open(1), 1, 1L);
        long within = put(master, 3) - 20;
        long end = put(master, 2);
        DefaultMessageStore slave = open(2);
        copy(master, slave, end);
        slave.setConfirmOffset(within);
        slave.shutdown();
        DefaultMessageStore restarted = open(2);
        restarted.setConfirmOffset(end);
        awaitEntries(restarted, 5);
    }
}
