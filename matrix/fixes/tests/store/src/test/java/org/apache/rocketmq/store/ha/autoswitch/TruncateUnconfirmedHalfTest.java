package org.apache.rocketmq.store.ha.autoswitch;

import org.apache.rocketmq.store.DefaultMessageStore;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class TruncateUnconfirmedHalfTest extends ReplicaTestBase {
    @Test
    public void truncatesHalfAMessageWhenAllConfirmedOnesAreDispatched() throws Exception {
        DefaultMessageStore master = promote(open(1), 1, 1L);
        long whole = put(master, 2);
        DefaultMessageStore slave = open(2);
        copy(master, slave, put(master, 1) - 30);
        ha(slave).truncateInvalidMsg();
        assertEquals(whole, slave.getMaxPhyOffset());
        assertEquals(2, entries(promote(slave, 2, 2L)));
    }
}
