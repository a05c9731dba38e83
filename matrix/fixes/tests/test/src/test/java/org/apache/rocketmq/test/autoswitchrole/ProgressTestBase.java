package org.apache.rocketmq.test.autoswitchrole;

import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.common.sysflag.MessageSysFlag;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.remoting.CommandCustomHeader;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.header.EndTransactionRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.PopMessageRequestHeader;
import org.apache.rocketmq.store.AppendMessageResult;
import org.apache.rocketmq.store.config.BrokerRole;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;

import static org.junit.Assert.assertTrue;

/** Starts work that a master completes later, and changes its role meanwhile. */
public abstract class ProgressTestBase extends BrokerGroupTestBase {
    /** Makes the master a slave, truncates its log, and elects it again before it has copied any progress. */
    static void truncateAndReelect(BrokerController master, long logEnd) throws Exception {
        master.getMessageStoreConfig().setBrokerRole(BrokerRole.SLAVE);
        master.changeSpecialServiceStatus(false);
        assertTrue(master.getMessageStore().truncateFiles(logEnd));
        master.getMessageStoreConfig().setBrokerRole(BrokerRole.SYNC_MASTER);
        master.changeSpecialServiceStatus(true);
        ((AutoSwitchHAService) master.getMessageStore().getHaService()).setSyncStateSet(Collections.singleton(1L));
    }

    static long logEnd(BrokerController broker) {
        return broker.getMessageStore().getMaxPhyOffset();
    }

    static long entries(BrokerController broker, String topic) throws Exception {
        return broker.getMessageStore().getMaxOffsetInQueue(topic, 0);
    }

    static CompletableFuture<RemotingCommand> request(BrokerController broker, int code, CommandCustomHeader header) {
        RemotingCommand request = RemotingCommand.createRequestCommand(code, header);
        return broker.getBrokerOuterAPI().getRemotingClient().invoke(broker.getBrokerAddr(), request, 30_000);
    }

    static CompletableFuture<RemotingCommand> pop(BrokerController broker) {
        PopMessageRequestHeader pop = new PopMessageRequestHeader();
        pop.setConsumerGroup(GROUP);
        pop.setTopic(TOPIC);
        pop.setMaxMsgNums(1);
        pop.setInvisibleTime(600_000);
        pop.setBornTime(System.currentTimeMillis());
        pop.setPollTime(5000);
        return request(broker, RequestCode.POP_MESSAGE, pop);
    }

    /** Stores a half message, and returns the request that commits it. */
    static EndTransactionRequestHeader prepare(BrokerController master) {
        MessageExtBrokerInner half = message(master);
        MessageAccessor.putProperty(half, MessageConst.PROPERTY_PRODUCER_GROUP, GROUP);
        AppendMessageResult stored = master.getTransactionalMessageService().prepareMessage(half).getAppendMessageResult();
        await("the half message", () -> entries(master, TopicValidator.RMQ_SYS_TRANS_HALF_TOPIC) > stored.getLogicsOffset());
        EndTransactionRequestHeader commit = new EndTransactionRequestHeader();
        commit.setProducerGroup(GROUP);
        commit.setMsgId(stored.getMsgId());
        commit.setCommitLogOffset(stored.getWroteOffset());
        commit.setTranStateTableOffset(stored.getLogicsOffset());
        commit.setCommitOrRollback(MessageSysFlag.TRANSACTION_COMMIT_TYPE);
        return commit;
    }

    static void checkTransactions(BrokerController master) {
        master.getTransactionalMessageService().check(0, 15, master.getTransactionalMessageCheckListener());
    }
}
