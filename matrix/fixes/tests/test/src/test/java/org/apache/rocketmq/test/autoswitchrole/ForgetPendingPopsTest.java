package org.apache.rocketmq.test.autoswitchrole;

import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class ForgetPendingPopsTest extends ProgressTestBase {
    @Test
    public void popsAMessageAgainWhoseCheckpointWasTruncated() throws Exception {
        settings = config -> config.setSlaveTimeout(20_000);
        BrokerController master = startMaster();
        stallReplication(master);
        long replicated = logEnd(master);
        CompletableFuture<RemotingCommand> waiting = pop(master);
        await("the checkpoint", () -> logEnd(master) > replicated);
        truncateAndReelect(master, replicated);
        waiting.get();
        assertEquals(-1, master.getPopMessageProcessor().getPopBufferMergeService().getLatestOffset(TOPIC, GROUP, 0));
        assertEquals(ResponseCode.SUCCESS, pop(master).get().getCode());
    }
}
