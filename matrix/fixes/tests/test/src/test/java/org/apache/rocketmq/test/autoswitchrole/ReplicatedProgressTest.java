package org.apache.rocketmq.test.autoswitchrole;

import java.util.Collections;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.body.ConsumerOffsetSerializeWrapper;
import org.apache.rocketmq.remoting.protocol.header.PopMessageRequestHeader;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class ReplicatedProgressTest extends BrokerGroupTestBase {
    @Test
    public void givesOnlyTheOffsetsOfPullConsumersWhileASlaveLags() throws Exception {
        BrokerController master = startMaster();
        assertEquals(ResponseCode.SUCCESS, call(master, RequestCode.GET_TIMER_CHECK_POINT, null).getCode());
        stallReplication(master);
        master.getConsumerOffsetManager().commitOffset("client", GROUP, TOPIC, 0, 1);
        PopMessageRequestHeader pop = new PopMessageRequestHeader();
        pop.setConsumerGroup("Popping");
        pop.setTopic(TOPIC);
        pop.setMaxMsgNums(1);
        pop.setInvisibleTime(60_000);
        pop.setBornTime(System.currentTimeMillis());
        pop.setPollTime(20_000);
        assertEquals(ResponseCode.SUCCESS, call(master, RequestCode.POP_MESSAGE, pop).getCode());
        await("the POP offset", () -> master.getConsumerOffsetManager().queryOffset("Popping", TOPIC, 0) == 1);

        RemotingCommand offsets = call(master, RequestCode.GET_ALL_CONSUMER_OFFSET, null);
        assertEquals(ResponseCode.SUCCESS, offsets.getCode());
        assertEquals(Collections.singletonMap(TOPIC + "@" + GROUP, Collections.singletonMap(0, 1L)),
            RemotingSerializable.decode(offsets.getBody(), ConsumerOffsetSerializeWrapper.class).getOffsetTable());
        assertEquals(ResponseCode.SYSTEM_ERROR, call(master, RequestCode.GET_TIMER_CHECK_POINT, null).getCode());
        assertEquals(ResponseCode.SYSTEM_ERROR, call(master, RequestCode.GET_ALL_DELAY_OFFSET, null).getCode());
    }
}
