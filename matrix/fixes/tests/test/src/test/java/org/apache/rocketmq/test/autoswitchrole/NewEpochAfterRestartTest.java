package org.apache.rocketmq.test.autoswitchrole;

import java.util.List;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.controller.BrokerHeartbeatManager;
import org.apache.rocketmq.controller.elect.ElectPolicy;
import org.apache.rocketmq.controller.elect.impl.DefaultElectPolicy;
import org.apache.rocketmq.controller.impl.DLedgerController;
import org.apache.rocketmq.remoting.protocol.EpochEntry;
import org.junit.Test;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

public class NewEpochAfterRestartTest extends BrokerGroupTestBase {
    @Test
    public void restartedMasterKeepsItsFormerEpochAndBeginsAnother() throws Exception {
        BrokerController former = startMaster();
        long end = former.getMessageStore().getMaxPhyOffset();
        stopController();
        stop(former);
        List<EpochEntry> epochs = startMaster().getReplicasManager().getEpochEntries();
        assertEquals(new EpochEntry(1, 0, end), epochs.get(0));
        assertEquals(2, epochs.size());
    }

    @Test
    public void withDefaultSettingsARestartElectsNoLaggingMember() throws Exception {
        settings = config -> config.setAllAckInSyncStateSet(false);
        BrokerController master = startMaster();
        BrokerController slave = start("second");
        slave.getMessageStore().updateHaMasterAddress(master.getHAServerAddr());
        await("two members", () -> master.getReplicasManager().getSyncStateSet().getSyncStateSet().size() == 2);
        stopControllerWithoutElection();
        slave.getMessageStore().getHaService().getHAClient().shutdown();
        assertRestartKeepsNewMessage(master);
    }

    @Test
    public void aRestartCausesNoUncleanElection() throws Exception {
        electsUncleanMaster = true;
        BrokerController master = startMaster();
        // Without a NameServer, it never learns where to replicate from.
        start("second");
        stopControllerWithoutElection();
        assertRestartKeepsNewMessage(master);
    }

    /** A stopping controller closes the master's connection, and could still replace it. */
    private void stopControllerWithoutElection() {
        ((DLedgerController) controller.getController()).setElectPolicy((cluster, group, inSync, all, former, preferred) -> former);
        stopController();
    }

    /** Without the patch too, a starting master is replaced if its request for an election overtakes its first heartbeat. */
    private void delayElections() {
        BrokerHeartbeatManager heartbeats = controller.getHeartbeatManager();
        ElectPolicy usual = new DefaultElectPolicy(heartbeats::isBrokerActive, heartbeats::getBrokerLiveInfo);
        ((DLedgerController) controller.getController()).setElectPolicy((cluster, group, inSync, all, former, preferred) -> {
            for (int waits = 0; waits < 20 && !heartbeats.isBrokerActive(cluster, group, former); waits++) {
                UtilAll.sleep(100);
            }
            return usual.elect(cluster, group, inSync, all, former, preferred);
        });
    }

    /** The controller is down while the master stops, so only the restart can cause an election. */
    private void assertRestartKeepsNewMessage(BrokerController master) throws Exception {
        String cluster = master.getBrokerConfig().getBrokerClusterName();
        assertTrue(master.getMessageStore().putMessage(message(master)).isOk());
        stop(master);
        startController();
        delayElections();
        await("the slave's heartbeat", () -> controller.getHeartbeatManager().isBrokerActive(cluster, "group", 2L));
        BrokerController restarted = start("first");
        await("a role", () -> !restarted.isIsolated());
        assertTrue("a replica without the message was elected", restarted.getReplicasManager().isMasterState());
        await("both messages", () -> restarted.getMessageStore().getMaxOffsetInQueue(TOPIC, 0) == 2);
    }
}
