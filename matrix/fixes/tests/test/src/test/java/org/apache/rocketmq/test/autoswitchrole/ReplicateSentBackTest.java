package org.apache.rocketmq.test.autoswitchrole;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.header.ConsumerSendMsgBackRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.SendMessageRequestHeader;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class ReplicateSentBackTest extends BrokerGroupTestBase {
    @Test
    public void acknowledgesOnlyAReplicatedRetry() throws Exception {
        BrokerController master = startMaster();
        ConsumerSendMsgBackRequestHeader retry = new ConsumerSendMsgBackRequestHeader();
        retry.setGroup(GROUP);
        retry.setOffset(0L);
        retry.setDelayLevel(0);
        assertEquals(ResponseCode.SUCCESS, call(master, RequestCode.CONSUMER_SEND_MSG_BACK, retry).getCode());
        stallReplication(master);
        for (boolean isAsync : new boolean[] {true, false}) {
            master.getBrokerConfig().setAsyncSendEnable(isAsync);
            assertEquals("FLUSH_SLAVE_TIMEOUT", call(master, RequestCode.CONSUMER_SEND_MSG_BACK, retry).getRemark());
        }
    }

    @Test
    public void failsAnUnreplicatedRetryThatIsSentAsAnOrdinaryMessage() throws Exception {
        BrokerController master = startMaster();
        master.getTopicConfigManager().updateTopicConfig(new TopicConfig(MixAll.getRetryTopic(GROUP), 1, 1));
        assertEquals(ResponseCode.SUCCESS, sendDelayed(master, MixAll.getRetryTopic(GROUP)));
        stallReplication(master);
        assertEquals(ResponseCode.SYSTEM_ERROR, sendDelayed(master, MixAll.getRetryTopic(GROUP)));
        assertEquals(ResponseCode.FLUSH_SLAVE_TIMEOUT, sendDelayed(master, TOPIC));
    }

    private static int sendDelayed(BrokerController master, String topic) throws Exception {
        SendMessageRequestHeader send = new SendMessageRequestHeader();
        send.setProducerGroup(MixAll.CLIENT_INNER_PRODUCER_GROUP);
        send.setTopic(topic);
        send.setDefaultTopic(topic);
        send.setDefaultTopicQueueNums(1);
        send.setQueueId(0);
        send.setSysFlag(0);
        send.setFlag(0);
        send.setBornTimestamp(System.currentTimeMillis());
        send.setProperties("DELAY\1" + 3 + "\2");
        RemotingCommand request = RemotingCommand.createRequestCommand(RequestCode.SEND_MESSAGE, send);
        request.setBody(new byte[10]);
        return master.getBrokerOuterAPI().getRemotingClient().invokeSync(master.getBrokerAddr(), request, 30_000).getCode();
    }
}
