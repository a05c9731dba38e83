package org.apache.rocketmq.store.ha.autoswitch;

import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.apache.rocketmq.store.timer.TimerLog;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerMetrics;
import org.junit.Test;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

public class ClearDanglingSlotsTest extends ReplicaTestBase {
    @Test
    public void emptiesOnlyTheSlotWhoseEntryIsLost() throws Exception {
        DefaultMessageStore store = open(1);
        long kept = System.currentTimeMillis() / 1000 * 1000 + 60_000;
        long lost = kept + 1000;
        TimerMessageStore timer = load(store);
        timer.start(false);
        assertTrue(timer.doEnqueue(0, 100, kept, message(TOPIC, 10, ""), false));
        timer.getTimerWheel().putSlot(lost, TimerLog.UNIT_SIZE, TimerLog.UNIT_SIZE);
        timer.getTimerWheel().flush();
        timer.shutdown();

        TimerMessageStore recovered = load(store);
        try {
            assertEquals(0, recovered.getTimerWheel().getSlot(kept).lastPos);
            assertEquals(-1, recovered.getTimerWheel().getSlot(lost).lastPos);
        } finally {
            recovered.shutdown();
        }
    }

    private TimerMessageStore load(DefaultMessageStore store) throws Exception {
        TimerCheckpoint checkpoint = new TimerCheckpoint(file(1, "timercheck").getPath());
        TimerMetrics metrics = new TimerMetrics(file(1, "timermetrics").getPath());
        TimerMessageStore timer = new TimerMessageStore(store, store.getMessageStoreConfig(), checkpoint, metrics, null);
        assertTrue(timer.load());
        return timer;
    }
}
