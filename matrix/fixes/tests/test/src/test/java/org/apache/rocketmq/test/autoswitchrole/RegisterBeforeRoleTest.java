package org.apache.rocketmq.test.autoswitchrole;

import java.util.Collections;
import org.apache.rocketmq.broker.controller.ReplicasManager;
import org.junit.Test;

public class RegisterBeforeRoleTest extends BrokerGroupTestBase {
    @Test
    public void earlyNoticeDoesNotUseUpItsEpoch() throws Exception {
        ReplicasManager replica = start("first").getReplicasManager();
        replica.changeBrokerRole(1L, replica.getBrokerAddress(), 1, 1, Collections.singleton(1L));
        startController();
        await("a master", replica::isMasterState);
    }
}
