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
}
