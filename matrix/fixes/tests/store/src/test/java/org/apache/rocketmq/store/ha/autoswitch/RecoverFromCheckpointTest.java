package org.apache.rocketmq.store.ha.autoswitch;

import java.nio.file.Files;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.StoreCheckpoint;
import org.junit.Test;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

public class RecoverFromCheckpointTest extends ReplicaTestBase {
    @Test
    public void rebuildsAQueueFileFarBeforeTheEnd() throws Exception {
        settings = config -> config.setMappedFileSizeCommitLog(8192);
        DefaultMessageStore store = promote(open(1), 1, 1L);
        long checkpointAt = put(store, 200);
        store.setConfirmOffset(put(store, 1100));
        awaitEntries(store, 1300);
        crash(store);
        StoreCheckpoint checkpoint = new StoreCheckpoint(file(1, "checkpoint").getPath());
        checkpoint.setLogicsPhysicalOffset(checkpointAt);
        checkpoint.shutdown();
        eraseSecondQueueFile();
        DefaultMessageStore restarted = open(1);
        assertEquals(1300, entries(restarted));
        assertEquals(checkpointAt, restarted.getCommitLogOffsetInQueue(TOPIC, 0, 200));
    }

    @Test
    public void cutsNoQueueAtOldDamageInTheStoreOfAnOlderRelease() throws Exception {
        assertEquals(1300, entries(recoverFromTime(Long.MAX_VALUE)));
    }

    @Test
    public void rebuildsAQueueFileThatFollowsTheTimeOfACheckpointWithoutOffset() throws Exception {
        DefaultMessageStore restarted = recoverFromTime(1);
        assertEquals(1300, entries(restarted));
        assertTrue(restarted.getCommitLogOffsetInQueue(TOPIC, 0, 200) > 0);
    }

    private DefaultMessageStore recoverFromTime(long checkpointTime) throws Exception {
        settings = config -> config.setMappedFileSizeCommitLog(8192);
        DefaultMessageStore store = promote(open(1), 1, 1L);
        store.setConfirmOffset(put(store, 1300));
        awaitEntries(store, 1300);
        crash(store);
        StoreCheckpoint checkpoint = new StoreCheckpoint(file(1, "checkpoint").getPath());
        checkpoint.setLogicsPhysicalOffset(0);
        checkpoint.setLogicsMsgTimestamp(checkpointTime);
        checkpoint.shutdown();
        eraseSecondQueueFile();
        return open(1);
    }

    private void eraseSecondQueueFile() throws Exception {
        Files.write(file(1, "consumequeue/" + TOPIC + "/0/" + UtilAll.offset2FileName(QUEUE_FILE_SIZE)).toPath(), new byte[QUEUE_FILE_SIZE]);
    }
}
