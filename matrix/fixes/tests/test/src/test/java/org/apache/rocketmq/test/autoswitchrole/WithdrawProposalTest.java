package org.apache.rocketmq.test.autoswitchrole;

import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class WithdrawProposalTest extends BrokerGroupTestBase {
    @Test
    public void acknowledgesAgainAfterARefusedProposal() throws Exception {
        BrokerController master = startMaster();
        AutoSwitchHAService replication = (AutoSwitchHAService) master.getMessageStore().getHaService();
        replication.maybeExpandInSyncStateSet(2L, master.getMessageStore().getMaxPhyOffset());
        await("an acknowledgement", () -> master.getMessageStore().putMessage(message(master)).getPutMessageStatus() == PutMessageStatus.PUT_OK);
        assertEquals(2, master.getReplicasManager().getSyncStateSet().getSyncStateSetEpoch());
    }
}
