package org.apache.rocketmq.test.autoswitchrole;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.junit.Test;

import static org.junit.Assert.assertTrue;

public class HoldTimersUntilPromotedTest extends ProgressTestBase {
    @Test
    public void deliversATimerThatWasOverdueDuringThePromotion() throws Exception {
        BrokerController master = startMaster();
        long due = System.currentTimeMillis() / 1000 * 1000 - 10_000;
        await("a timer that is up to date", () -> master.getTimerCheckpoint().getLastReadTimeMs() > due);
        master.changeScheduleServiceStatus(false);
        MessageExtBrokerInner overdue = message(master);
        overdue.setTopic(TimerMessageStore.TIMER_TOPIC);
        overdue.setPropertiesString("REAL_TOPIC\1" + TOPIC + "\2REAL_QID\1" + 0 + "\2TIMER_OUT_MS\1" + due + "\2");
        assertTrue(master.getMessageStore().putMessage(overdue).isOk());
        Thread.sleep(2000);
        master.changeScheduleServiceStatus(true);
        await("the delivery", () -> entries(master, TOPIC) == 2);
    }
}
