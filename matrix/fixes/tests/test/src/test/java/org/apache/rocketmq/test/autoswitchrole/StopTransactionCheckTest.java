package org.apache.rocketmq.test.autoswitchrole;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.store.config.BrokerRole;
import org.junit.Test;

import static org.junit.Assert.assertTrue;

public class StopTransactionCheckTest extends BrokerGroupTestBase {
    @Test
    public void slaveDoesNotRewriteHalfMessages() throws Exception {
        BrokerController master = startMaster();
        assertTrue(master.getTransactionalMessageService().prepareMessage(message(master)).isOk());
        await("the half message", () -> master.getMessageStore().dispatchBehindBytes() == 0);
        master.getMessageStoreConfig().setBrokerRole(BrokerRole.SLAVE);
        try {
            CompletableFuture.runAsync(() -> master.getTransactionalMessageService().check(0, 15, master.getTransactionalMessageCheckListener()))
                .get(10, TimeUnit.SECONDS);
        } finally {
            master.getMessageStoreConfig().setBrokerRole(BrokerRole.SYNC_MASTER);
        }
    }
}
