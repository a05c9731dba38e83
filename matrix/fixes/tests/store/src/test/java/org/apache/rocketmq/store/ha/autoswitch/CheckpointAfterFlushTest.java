package org.apache.rocketmq.store.ha.autoswitch;

import org.apache.commons.lang3.reflect.FieldUtils;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MappedFileQueue;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class CheckpointAfterFlushTest extends ReplicaTestBase {
    @Test
    public void flushesTheLogAndEveryQueueFileFirst() throws Exception {
        settings = config -> {
            config.setFlushIntervalCommitLog(600_000);
            config.setFlushCommitLogTimed(false);
            config.setFlushConsumeQueueThoroughInterval(0);
        };
        DefaultMessageStore store = promote(open(1), 1, 1L);
        long last = put(store, 1999);
        long end = put(store, 1);
        await("the checkpoint", () -> store.getStoreCheckpoint().getLogicsPhysicalOffset() == last);
        MappedFileQueue queue = (MappedFileQueue) FieldUtils.readField(store.findConsumeQueue(TOPIC, 0), "mappedFileQueue", true);
        assertEquals(0, queue.remainHowManyDataToFlush());
        assertEquals(end, store.getFlushedWhere());
    }

    @Test
    public void truncationTakesTheCheckpointBack() throws Exception {
        settings = config -> config.setFlushConsumeQueueThoroughInterval(0);
        DefaultMessageStore store = promote(open(1), 1, 1L);
        long kept = put(store, 1);
        put(store, 3);
        await("the checkpoint", () -> store.getStoreCheckpoint().getLogicsPhysicalOffset() > kept);
        store.truncateFiles(kept);
        assertEquals(kept, store.getStoreCheckpoint().getLogicsPhysicalOffset());
    }
}
