package org.apache.rocketmq.test.autoswitchrole;

import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.header.EndTransactionRequestHeader;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class ForgetEndedTransactionsTest extends ProgressTestBase {
    @Test
    public void marksNoTransactionWhoseCommitWasTruncated() throws Exception {
        settings = config -> config.setSlaveTimeout(20_000);
        BrokerController master = startMaster();
        EndTransactionRequestHeader commit = prepare(master);
        stallReplication(master);
        long replicated = logEnd(master);
        CompletableFuture<RemotingCommand> waiting = request(master, RequestCode.END_TRANSACTION, commit);
        await("the commit", () -> logEnd(master) > replicated);
        truncateAndReelect(master, replicated);
        waiting.get();
        Thread.sleep(2 * master.getBrokerConfig().getTransactionOpBatchInterval());
        assertEquals(0, entries(master, TopicValidator.RMQ_SYS_TRANS_OP_HALF_TOPIC));

        request(master, RequestCode.END_TRANSACTION, commit).get();
        await("the mark of the repeated commit", () -> entries(master, TopicValidator.RMQ_SYS_TRANS_OP_HALF_TOPIC) == 1);
    }
}
