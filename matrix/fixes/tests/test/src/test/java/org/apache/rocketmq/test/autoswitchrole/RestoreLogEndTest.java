package org.apache.rocketmq.test.autoswitchrole;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.junit.Test;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

public class RestoreLogEndTest extends BrokerGroupTestBase {
    @Test
    public void onlyMemberGetsItsLostMessagesBackFromALearner() throws Exception {
        settings = config -> config.setMappedFileSizeCommitLog(8192);
        BrokerController master = startMaster();
        Consumer<MessageStoreConfig> ofMaster = settings;
        settings = ofMaster.andThen(config -> config.setAsyncLearner(true));
        BrokerController learner = start("second");
        learner.getMessageStore().updateHaMasterAddress(master.getHAServerAddr());
        long flushed = master.getMessageStore().getMaxPhyOffset();
        for (int i = 0; i < 99; i++) {
            assertTrue(master.getMessageStore().putMessage(message(master)).isOk());
        }
        await("the copy", () -> learner.getMessageStore().getMaxOffsetInQueue(TOPIC, 0) == 100);
        stop(master);
        Path store = folder.getRoot().toPath().resolve("first");
        Path firstFile = store.resolve("commitlog/" + UtilAll.offset2FileName(0));
        Files.write(firstFile, Arrays.copyOf(Arrays.copyOf(Files.readAllBytes(firstFile), (int) flushed), 8192));
        Files.write(firstFile.resolveSibling(UtilAll.offset2FileName(8192)), new byte[8192]);
        Files.createFile(store.resolve("abort"));
        settings = ofMaster;
        BrokerController restarted = start("first");
        await("a master", restarted.getReplicasManager()::isMasterState);
        assertEquals(100, restarted.getMessageStore().getMaxOffsetInQueue(TOPIC, 0));
    }

    @Test
    public void shorterLogIsNotElectedWhileTheFormerMasterWaitsForIt() throws Exception {
        settings = config -> config.setAllAckInSyncStateSet(false);
        BrokerController master = startMaster();
        BrokerController slave = start("second");
        slave.getMessageStore().updateHaMasterAddress(master.getHAServerAddr());
        await("two members", () -> master.getReplicasManager().getSyncStateSet().getSyncStateSet().size() == 2);
        stopController();
        stop(slave);
        assertTrue(master.getMessageStore().putMessage(message(master)).isOk());
        stop(master);
        Files.createFile(folder.getRoot().toPath().resolve("first/abort"));
        startController();
        BrokerController longer = start("first");
        BrokerController shorter = start("second");
        await("both roles", () -> !longer.isIsolated() && !shorter.isIsolated());
        assertTrue(longer.getReplicasManager().isMasterState());
    }
}
