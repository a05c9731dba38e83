package org.apache.rocketmq.test.autoswitchrole;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.header.ConsumerSendMsgBackRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.SendMessageRequestHeader;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.config.BrokerRole;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class ReplicateSentBackTest extends BrokerGroupTestBase {
    @Test
    public void acknowledgesOnlyAReplicatedRetry() throws Exception {
        BrokerController master = startMaster();
        assertEquals(ResponseCode.SUCCESS, sendBack(master).getCode());
        stallReplication(master);
        for (boolean isAsync : new boolean[] {true, false}) {
            master.getBrokerConfig().setAsyncSendEnable(isAsync);
            assertEquals("FLUSH_SLAVE_TIMEOUT", sendBack(master).getRemark());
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

    @Test
    public void waitsOnlyForThePresentSyncStateSet() throws Exception {
        BrokerController master = startMaster();
        master.getMessageStoreConfig().setMinInSyncReplicas(3);
        assertEquals(PutMessageStatus.IN_SYNC_REPLICAS_NOT_ENOUGH, master.getMessageStore().putMessage(message(master)).getPutMessageStatus());
        assertEquals(ResponseCode.SUCCESS, sendBack(master).getCode());
        stallReplication(master);
        assertEquals("FLUSH_SLAVE_TIMEOUT", sendBack(master).getRemark());
    }

    @Test
    public void refusesNoRetryWhileInSyncReplicasCannotBeMet() throws Exception {
        BrokerController master = startMaster();
        master.getMessageStoreConfig().setAllAckInSyncStateSet(false);
        master.getMessageStoreConfig().setInSyncReplicas(2);
        assertEquals(ResponseCode.SUCCESS, sendBack(master).getCode());
        assertEquals(ResponseCode.FLUSH_SLAVE_TIMEOUT, sendDelayed(master, MixAll.getRetryTopic(GROUP)));
    }

    @Test
    public void waitsForNoSlaveWithFixedRoles() throws Exception {
        settings = config -> config.setBrokerRole(BrokerRole.SYNC_MASTER);
        brokerSettings = config -> {
            config.setEnableControllerMode(false);
            config.setBrokerId(MixAll.MASTER_ID);
        };
        BrokerController master = start("first");
        assertEquals(PutMessageStatus.PUT_OK, master.getMessageStore().putMessage(message(master)).getPutMessageStatus());
        master.getMessageStoreConfig().setInSyncReplicas(2);
        assertEquals(ResponseCode.SUCCESS, sendBack(master).getCode());
    }

    private static RemotingCommand sendBack(BrokerController master) throws Exception {
        ConsumerSendMsgBackRequestHeader retry = new ConsumerSendMsgBackRequestHeader();
        retry.setGroup(GROUP);
        retry.setOffset(0L);
        retry.setDelayLevel(0);
        return call(master, RequestCode.CONSUMER_SEND_MSG_BACK, retry);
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
