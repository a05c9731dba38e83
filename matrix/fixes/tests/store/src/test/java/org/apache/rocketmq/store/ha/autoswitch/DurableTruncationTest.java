package org.apache.rocketmq.store.ha.autoswitch;

import java.io.RandomAccessFile;
import java.nio.file.Files;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.junit.Test;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

public class DurableTruncationTest extends ReplicaTestBase {
    @Test
    public void truncationSurvivesARestart() throws Exception {
        DefaultMessageStore master = promote(open(1), 1, 1L);
        long kept = put(master, 3);
        put(master, 2);
        master.truncateFiles(kept);
        master.shutdown();
        assertEquals(kept, open(1).getMaxPhyOffset());
    }

    @Test
    public void truncatedEntriesStayAwayWhenTheLogGrows() throws Exception {
        DefaultMessageStore master = promote(open(1), 1, 1L);
        long kept = put(master, 3);
        put(master, 2);
        awaitEntries(master, 5);
        master.truncateFiles(kept);
        master.putMessage(message("Other", 1000, ""));
        master.shutdown();
        assertEquals(3, entries(open(1)));
    }

    @Test
    public void messagesBehindATornOneStayAway() throws Exception {
        DefaultMessageStore master = promote(open(1), 1, 1L);
        long torn = put(master, 2);
        put(master, 3);
        crash(master);
        try (RandomAccessFile log = new RandomAccessFile(file(1, "commitlog/" + UtilAll.offset2FileName(0)), "rw")) {
            log.seek(torn);
            log.writeLong(0);
        }
        DefaultMessageStore restarted = promote(open(1), 2, 1L);
        long end = put(restarted, 1);
        restarted.shutdown();
        assertEquals(end, open(1).getMaxPhyOffset());
    }

    @Test
    public void startWithAMistakenSettingCanBeUndone() throws Exception {
        DefaultMessageStore master = promote(open(1), 1, 1L);
        long end = put(master, 100);
        crash(master);
        settings = config -> config.setForceVerifyPropCRC(true);
        open(1).shutdown();
        settings = config -> { };
        assertEquals(end, open(1).getMaxPhyOffset());
    }

    @Test
    public void recoveryDoesNotJumpToAFileThatWasAllocatedInAdvance() throws Exception {
        settings = config -> config.setMappedFileSizeCommitLog(8192);
        DefaultMessageStore store = promote(open(1), 1, 1L);
        long kept = put(store, 1);
        put(store, 99);
        byte[] firstFile = Files.readAllBytes(file(1, "commitlog/" + UtilAll.offset2FileName(0)).toPath());
        assertTrue(store.truncateFiles(kept));
        assertTrue(store.appendToCommitLog(kept, firstFile, (int) kept, 8192 - (int) kept));
        crash(store);
        // Only a clean stop deletes this file.
        Files.write(file(1, "commitlog/" + UtilAll.offset2FileName(2 * 8192)).toPath(), new byte[8192]);
        assertTrue(open(1).getMaxPhyOffset() <= 8192);
    }

    @Test
    public void secondBrokerLeavesTheFilesOfARunningOneAlone() throws Exception {
        DefaultMessageStore running = promote(open(1), 1, 1L);
        long scanned = put(running, 2);
        put(running, 1);
        awaitEntries(running, 3);
        // The second broker's scan of the log ends before the message that is being written.
        running.getCommitLog().getMappedFileQueue().getFirstMappedFile().sliceByteBuffer().putLong((int) scanned, 0);
        assertThrows(IllegalStateException.class, () -> open(1));
        assertEquals(scanned, running.getCommitLogOffsetInQueue(TOPIC, 0, 2));
    }
}
