package org.apache.rocketmq.store.ha.autoswitch;

import org.apache.rocketmq.store.DefaultMessageStore;
import org.junit.Test;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

public class AlignConfirmOffsetTest extends ReplicaTestBase {
    @Test
    public void dispatchesAfterATruncation() throws Exception {
        DefaultMessageStore store = promote(open(1), 1, 1L, 2L);
        long kept = put(store, 2);
        put(store, 1);
        store.setConfirmOffset(12);
        assertTrue(store.truncateFiles(kept));
        store.setConfirmOffset(kept);
        awaitEntries(store, 2);
    }

    @Test
    public void dispatchesAfterARecoveryThatBeginsInALaterFile() throws Exception {
        settings = config -> {
            config.setMappedFileSizeCommitLog(8192);
            config.setFlushConsumeQueueThoroughInterval(0);
        };
        DefaultMessageStore store = promote(open(1), 1, 1L);
        long second = put(store, 1);
        put(store, 199);
        awaitEntries(store, 200);
        store.setConfirmOffset(second + 12);
        crash(store);
        assertEquals(second, open(1).getReputFromOffset());
    }
}
