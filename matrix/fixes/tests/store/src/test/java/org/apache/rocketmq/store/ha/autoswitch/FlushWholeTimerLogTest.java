package org.apache.rocketmq.store.ha.autoswitch;

import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerMetrics;
import org.junit.Test;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

public class FlushWholeTimerLogTest extends ReplicaTestBase {
    @Test
    public void flushesTheEntriesOfANewFile() throws Exception {
        settings = config -> config.setMappedFileSizeTimerLog(4096);
        DefaultMessageStore store = open(1);
        TimerCheckpoint checkpoint = new TimerCheckpoint(file(1, "timercheck").getPath());
        TimerMetrics metrics = new TimerMetrics(file(1, "timermetrics").getPath());
        TimerMessageStore timer = new TimerMessageStore(store, store.getMessageStoreConfig(), checkpoint, metrics, null);
        assertTrue(timer.load());
        try {
            MappedFileQueue files = timer.getTimerLog().getMappedFileQueue();
            while (files.getMappedFiles().size() < 3) {
                assertTrue(timer.doEnqueue(0, 100, 60_000, message(TOPIC, 10, ""), false));
            }
            timer.new TimerFlushService().flush();
            assertEquals(files.getMaxWrotePosition(), files.getFlushedWhere());
        } finally {
            timer.shutdown();
        }
    }
}
