package org.apache.rocketmq.test.autoswitchrole;

import java.io.File;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.junit.Test;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

public class RewindProgressTest extends ProgressTestBase {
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
        await("the saved offset", () -> Files.readAllLines(file.toPath()).contains(TOPIC + "@" + GROUP + "@0=1"));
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
