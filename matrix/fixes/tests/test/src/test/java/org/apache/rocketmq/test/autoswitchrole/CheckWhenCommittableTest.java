package org.apache.rocketmq.test.autoswitchrole;

import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.transaction.queue.DefaultTransactionalMessageCheckListener;
import org.apache.rocketmq.common.message.MessageExt;
import org.junit.Test;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

public class CheckWhenCommittableTest extends ProgressTestBase {
    @Test
    public void usesUpNoCheckWhileTooFewReplicasAreInSync() throws Exception {
        BrokerController master = startMaster();
        prepare(master);
        long prepared = logEnd(master);
        master.getMessageStoreConfig().setMinInSyncReplicas(2);
        checkTransactions(master);
        assertEquals(prepared, logEnd(master));
        master.getMessageStoreConfig().setMinInSyncReplicas(1);
        checkTransactions(master);
        assertTrue(logEnd(master) > prepared);
    }

    @Test
    public void asksOnlyAboutAHalfMessageThatHasLeftThePoolEvenIfInterrupted() throws Exception {
        settings = config -> {
            config.setTransientStorePoolEnable(true);
            config.setCommitCommitLogThoroughInterval(2000);
        };
        BrokerController master = startMaster();
        prepare(master);
        CompletableFuture<Boolean> wasReadable = new CompletableFuture<>();
        // A demotion interrupts the check, which must not close the channel of the log.
        Thread.currentThread().interrupt();
        master.getTransactionalMessageService().check(0, 15, new DefaultTransactionalMessageCheckListener() {
            @Override
            public void resolveHalfMsg(MessageExt half) {
                wasReadable.complete(logEnd(master) > half.getCommitLogOffset());
            }
        });
        Thread.interrupted();
        assertTrue(master.getMessageStore().getCommitLog().getMappedFileQueue().getLastMappedFile().getFileChannel().isOpen());
        assertTrue(wasReadable.getNow(false));
    }
}
