package org.apache.rocketmq.store.ha.autoswitch;

import org.apache.rocketmq.store.DefaultMessageStore;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class ConfirmWithJoiningSlaveTest extends ReplicaTestBase {
    @Test
    public void confirmsOnlyWhatAProposedSlaveHas() throws Exception {
        DefaultMessageStore master = promote(open(1), 1, 1L);
        long proposedAt = put(master, 2);
        ha(master).maybeExpandInSyncStateSet(2L, proposedAt);
        put(master, 1);
        assertEquals(proposedAt, master.getConfirmOffset());
        follow(open(2), master);
        awaitEntries(master, 3);
    }
}
