package org.apache.rocketmq.store.ha.autoswitch;

import org.apache.rocketmq.store.DefaultMessageStore;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class FlushBeforePromotionTest extends ReplicaTestBase {
    @Test
    public void newMasterHasFlushedEveryFileOfItsPredecessor() throws Exception {
        settings = config -> {
            config.setMappedFileSizeCommitLog(8192);
            config.setFlushIntervalConsumeQueue(600_000);
        };
        DefaultMessageStore master = promote(open(1), 1, 1L);
        DefaultMessageStore slave = follow(open(2), master);
        slave.getCommitLog().getFlushManager().shutdown();
        long end = put(master, 200);
        awaitEntries(slave, 200);
        assertEquals(end, promote(slave, 2, 2L).getFlushedWhere());
    }
}
