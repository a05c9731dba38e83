package org.apache.rocketmq.test.autoswitchrole;

import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.rocketmq.controller.impl.DLedgerController;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.header.controller.GetReplicaInfoRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.controller.GetReplicaInfoResponseHeader;
import org.junit.Test;

import static org.junit.Assert.assertTrue;

public class RepeatFirstElectionTest extends BrokerGroupTestBase {
    @Test
    public void startsAsMasterAlthoughItsFirstRequestIsRefused() throws Exception {
        stop(startMaster());
        DLedgerController leader = (DLedgerController) controller.getController();
        await("no master", () -> {
            RemotingCommand group = leader.getReplicaInfo(new GetReplicaInfoRequestHeader("group")).get();
            return ((GetReplicaInfoResponseHeader) group.readCustomHeader()).getMasterBrokerId() == null;
        });
        // The controller repeats its own failed election.
        Thread.sleep(1000);
        AtomicBoolean hasHeartbeat = new AtomicBoolean();
        leader.setElectPolicy((cluster, group, inSync, all, former, preferred) -> hasHeartbeat.getAndSet(true) ? Long.valueOf(1) : null);
        assertTrue(start("first").getReplicasManager().isMasterState());
    }
}
