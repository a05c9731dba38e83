package org.apache.rocketmq.test.autoswitchrole;

import java.io.File;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.junit.Test;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

public class RewindProgressTest extends ProgressTestBase {
    private static final String SAVED_OFFSET = TOPIC + "@" + GROUP + "@0=";

    @Test
    public void repeatsTheWorkThatWasTruncated() throws Exception {
        BrokerController master = startMaster();
        long replicated = workWithoutSlave(master);
        truncateAndReelect(master, replicated);
        assertWorkIsRepeated(master);
    }

    @Test
    public void repeatsTheWorkThatAPowerLossRemoved() throws Exception {
        BrokerController master = startMaster();
        long kept = workWithoutSlave(master);
        stop(master);
        try (RandomAccessFile log = new RandomAccessFile(folder.getRoot() + "/first/commitlog/00000000000000000000", "rw")) {
            log.seek(kept);
            log.write(new byte[10_000]);
        }
        assertTrue(new File(folder.getRoot(), "first/abort").createNewFile());
        assertWorkIsRepeated(start("first"));
    }

    @Test
    public void repeatsNothingAfterACleanRestart() throws Exception {
        BrokerController master = startMaster();
        workWithoutSlave(master);
        stop(master);
        BrokerController restarted = start("first");
        await("both deliveries", () -> entries(restarted, TOPIC) >= 3);
        Thread.sleep(3000);
        assertEquals(3, entries(restarted, TOPIC));
        assertEquals(1, restarted.getConsumerOffsetManager().queryOffset(GROUP, TOPIC, 0));
    }

    @Test
    public void savesNothingForOrdinarySends() throws Exception {
        BrokerController master = startMaster();
        File file = new File(folder.getRoot(), "first/config/safeProgress");
        await("the first save", file::exists);
        Thread.sleep(3000);
        long savedAt = file.lastModified();
        assertTrue(master.getMessageStore().putMessage(message(master)).isOk());
        Thread.sleep(3000);
        assertEquals(savedAt, file.lastModified());
    }

    @Test
    public void stopsWaitingForASlaveThatSendsDoNotNeed() throws Exception {
        settings = config -> config.setAllAckInSyncStateSet(false);
        BrokerController master = startMaster();
        stallReplication(master);
        master.getMessageStoreConfig().setHaMaxTimeSlaveNotCatchup(10);
        assertEquals(ResponseCode.SUCCESS, pop(master).get().getCode());
        File file = new File(folder.getRoot(), "first/config/safeProgress");
        await("the saved offset", () -> Files.readAllLines(file.toPath()).contains(SAVED_OFFSET + 1));
    }

    @Test
    public void appendsOnlyChangesAndIgnoresATornSave() throws Exception {
        BrokerController master = startMaster();
        Path file = folder.getRoot().toPath().resolve("first/config/safeProgress");
        assertEquals(ResponseCode.SUCCESS, pop(master).get().getCode());
        await("the first offset", () -> Files.readAllLines(file).contains(SAVED_OFFSET + 1));
        assertTrue(master.getMessageStore().putMessage(message(master)).isOk());
        assertEquals(ResponseCode.SUCCESS, pop(master).get().getCode());
        await("the second offset", () -> Files.readAllLines(file).contains(SAVED_OFFSET + 2));
        stop(master);
        List<String> lines = Files.readAllLines(file);
        assertTrue(lines.contains(SAVED_OFFSET + 1));
        assertEquals(1, Collections.frequency(lines, "delayLevel1=0"));
        assertEquals(1, offsetAfterCrash(lines.stream().map(line -> line.replace(SAVED_OFFSET + 2, "\0\0")).collect(Collectors.joining("\n"))));
    }

    @Test
    public void readsAFileWithoutBlocks() throws Exception {
        BrokerController master = startMaster();
        master.getConsumerOffsetManager().commitOffset("test", GROUP, TOPIC, 0, 1);
        stop(master);
        assertEquals(0, offsetAfterCrash("savedAt=" + System.currentTimeMillis() + "\n" + SAVED_OFFSET + "0\n"));
    }

    private long offsetAfterCrash(String safeProgress) throws Exception {
        Files.write(folder.getRoot().toPath().resolve("first/config/safeProgress"), safeProgress.getBytes("UTF-8"));
        assertTrue(new File(folder.getRoot(), "first/abort").createNewFile());
        return start("first").getConsumerOffsetManager().queryOffset(GROUP, TOPIC, 0);
    }

    /** Returns the offset at which two deliveries, a transaction check and a POP checkpoint begin. */
    private static long workWithoutSlave(BrokerController master) throws Exception {
        long due = System.currentTimeMillis() + 5000;
        MessageExtBrokerInner timed = message(master);
        timed.setDeliverTimeMs(due);
        MessageExtBrokerInner delayed = message(master);
        delayed.setDelayTimeLevel(2);
        assertTrue(master.getMessageStore().putMessage(timed).isOk());
        assertTrue(master.getMessageStore().putMessage(delayed).isOk());
        prepare(master);
        stallReplication(master);
        long replicated = logEnd(master);
        checkTransactions(master);
        assertEquals(ResponseCode.SUCCESS, pop(master).get().getCode());
        await("the progress", () -> master.getTimerCheckpoint().getLastReadTimeMs() > due + 1000
            && master.getScheduleMessageService().getOffsetTable().get(2) == 1
            && master.getConsumerOffsetManager().queryOffset(GROUP, TOPIC, 0) == 1);
        return replicated;
    }

    private static void assertWorkIsRepeated(BrokerController master) throws Exception {
        assertEquals(0, master.getConsumerOffsetManager().queryOffset(GROUP, TOPIC, 0));
        await("both deliveries", () -> entries(master, TOPIC) >= 3);
        checkTransactions(master);
        await("the check", () -> entries(master, TopicValidator.RMQ_SYS_TRANS_HALF_TOPIC) >= 2);
    }
}
