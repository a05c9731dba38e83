package org.apache.rocketmq.test.autoswitchrole;

import org.apache.rocketmq.broker.BrokerController;
import org.junit.Test;

public class ShrinkAfterCommitTest extends BrokerGroupTestBase {
    @Test
    public void repeatsARemovalThatFoundNoController() throws Exception {
        settings = config -> config.setHaMaxTimeSlaveNotCatchup(600_000);
        BrokerController master = startMaster();
        BrokerController slave = start("second");
        await("a slave", () -> !slave.isIsolated());
        slave.getMessageStore().updateHaMasterAddress(master.getHAServerAddr());
        await("two members", () -> master.getReplicasManager().getSyncStateSet().getSyncStateSet().size() == 2);
        stopController();
        stop(slave);
        startController();
        await("one member", () -> master.getReplicasManager().getSyncStateSet().getSyncStateSet().size() == 1);
    }
}
