package org.apache.rocketmq.store.ha.autoswitch;

import java.io.File;
import java.nio.file.Files;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.store.ConsumeQueue;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class DropEmptyQueueFileTest extends ReplicaTestBase {
    @Test
    public void fileOfZerosHasNoEntry() throws Exception {
        assertEquals(0, entries(restartWithEmptyFile(0)));
    }

    @Test
    public void onlyFileKeepsThePositionOfItsQueue() throws Exception {
        long position = QUEUE_FILE_SIZE / ConsumeQueue.CQ_STORE_UNIT_SIZE;
        DefaultMessageStore master = promote(restartWithEmptyFile(QUEUE_FILE_SIZE), 2, 1L);
        assertEquals(position, entries(master));
        long start = master.getMaxPhyOffset();
        put(master, 1);
        awaitEntries(master, position + 1);
        assertEquals(start, master.getCommitLogOffsetInQueue(TOPIC, 0, position));
    }

    private DefaultMessageStore restartWithEmptyFile(long start) throws Exception {
        DefaultMessageStore master = promote(open(1), 1, 1L);
        master.putMessage(message("Other", 10, ""));
        crash(master);
        File queue = folder.newFolder("1", "consumequeue", TOPIC, "0");
        Files.write(queue.toPath().resolve(UtilAll.offset2FileName(start)), new byte[QUEUE_FILE_SIZE]);
        return open(1);
    }
}
