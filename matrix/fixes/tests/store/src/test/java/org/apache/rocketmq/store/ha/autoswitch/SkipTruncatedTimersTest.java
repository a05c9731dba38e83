package org.apache.rocketmq.store.ha.autoswitch;

import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerMetrics;
import org.junit.Test;

public class SkipTruncatedTimersTest extends ReplicaTestBase {
    @Test
    public void deliversATimerThatTakesATruncatedQueueOffset() throws Exception {
        DefaultMessageStore master = promote(open(1), 1, 1L);
        TimerCheckpoint checkpoint = new TimerCheckpoint(file(1, "timercheck").getPath());
        checkpoint.setLastReadTimeMs(System.currentTimeMillis() / 1000 * 1000);
        TimerMetrics metrics = new TimerMetrics(file(1, "timermetrics").getPath());
        TimerMessageStore timer = new TimerMessageStore(master, master.getMessageStoreConfig(), checkpoint, metrics, null);
        master.setTimerMessageStore(timer);
        timer.load();
        checkpoint.setMasterTimerQueueOffset(2);
        timer.start(false);
        try {
            long kept = put(master, 1);
            putTimer(master);
            await("the first timer", () -> timer.getCommitQueueOffset() == 1);
            master.truncateFiles(kept);
            put(master, 2);
            putTimer(master);
            timer.setShouldRunningDequeue(true);
            awaitEntries(master, 4);
        } finally {
            timer.shutdown();
        }
    }

    private static void putTimer(DefaultMessageStore store) {
        long due = System.currentTimeMillis() / 1000 * 1000 + 3000;
        String properties = "REAL_TOPIC\1" + TOPIC + "\2REAL_QID\1" + 0 + "\2TIMER_OUT_MS\1" + due + "\2";
        store.putMessage(message(TimerMessageStore.TIMER_TOPIC, 10, properties));
    }
}
