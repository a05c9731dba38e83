package org.apache.rocketmq.test.autoswitchrole;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.header.ConsumerSendMsgBackRequestHeader;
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
}
