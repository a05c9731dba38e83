package org.apache.rocketmq.test.autoswitchrole;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.header.controller.GetReplicaInfoRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.controller.GetReplicaInfoResponseHeader;
import org.junit.Test;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNull;

public class NeverElectLearnerTest extends BrokerGroupTestBase {
    @Test
    public void learnerThatRegistersFirstWaitsForAMaster() throws Exception {
        startController();
        settings = config -> config.setAsyncLearner(true);
        BrokerController learner = start("learner");
        settings = config -> { };
        BrokerController other = start("other");
        await("a role", () -> !learner.isIsolated());
        assertEquals(other.getBrokerAddr(), learner.getReplicasManager().getMasterAddress());
    }

    @Test
    public void uncleanElectionSkipsALearner() throws Exception {
        electsUncleanMaster = true;
        BrokerController master = startMaster();
        settings = config -> config.setAsyncLearner(true);
        String cluster = start("learner").getBrokerConfig().getBrokerClusterName();
        await("a heartbeat", () -> controller.getHeartbeatManager().isBrokerActive(cluster, "group", 2L));
        stop(master);
        await("an election", () -> group().getMasterEpoch() > 1);
        assertNull(group().getMasterBrokerId());
    }

    private GetReplicaInfoResponseHeader group() throws Exception {
        RemotingCommand response = controller.getController().getReplicaInfo(new GetReplicaInfoRequestHeader("group")).get();
        return (GetReplicaInfoResponseHeader) response.readCustomHeader();
    }
}
