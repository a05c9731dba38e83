package org.apache.rocketmq.test.autoswitchrole;

import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.KeyBuilder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.hook.PutMessageHook;
import org.apache.rocketmq.store.pop.PopCheckPoint;
import org.junit.Test;

import static org.junit.Assert.assertTrue;

public class KeepRefusedCheckpointTest extends BrokerGroupTestBase {
    @Test
    public void redeliversAfterTheRetryAndItsCheckpointWereRefused() throws Exception {
        BrokerController master = startMaster();
        AtomicInteger writes = new AtomicInteger();
        master.getMessageStore().getPutMessageHookList().add(new PutMessageHook() {
            @Override
            public String hookName() {
                return "refuseSecondAndThirdWrite";
            }

            @Override
            public PutMessageResult executeBeforePutMessage(MessageExt any) {
                int number = writes.incrementAndGet();
                return number == 2 || number == 3 ? new PutMessageResult(PutMessageStatus.SERVICE_NOT_AVAILABLE, null) : null;
            }
        });
        PopCheckPoint overdue = new PopCheckPoint();
        overdue.setTopic(TOPIC);
        overdue.setCId(GROUP);
        overdue.setBrokerName("group");
        overdue.setNum((byte) 1);
        overdue.addDiff(0);
        overdue.setPopTime(System.currentTimeMillis() - 60_000);
        assertTrue(master.getMessageStore().putMessage(master.getPopMessageProcessor().buildCkMsg(overdue, 0)).isOk());
        await("the redelivery", () -> master.getMessageStore().getMaxOffsetInQueue(KeyBuilder.buildPopRetryTopicV1(TOPIC, GROUP), 0) > 0);
    }
}
