package org.apache.rocketmq.test.autoswitchrole;

import io.openmessaging.storage.dledger.DLedgerServer;
import io.openmessaging.storage.dledger.statemachine.CommittedEntryIterator;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.commons.lang3.reflect.FieldUtils;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.header.controller.GetReplicaInfoRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.controller.GetReplicaInfoResponseHeader;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class ApplyEntriesOnceTest extends BrokerGroupTestBase {
    @Test
    public void keepsItsEpochsWhenABatchIsRepeated() throws Exception {
        startMaster();
        DLedgerServer server = (DLedgerServer) FieldUtils.readField(controller.getController(), "dLedgerServer", true);
        long end = server.getDLedgerStore().getLedgerEndIndex();
        server.getStateMachine().onApply(new CommittedEntryIterator(server.getDLedgerStore(), end, new AtomicLong(), -1, index -> false));
        RemotingCommand group = controller.getController().getReplicaInfo(new GetReplicaInfoRequestHeader("group")).get();
        assertEquals(1, (int) ((GetReplicaInfoResponseHeader) group.readCustomHeader()).getMasterEpoch());
    }
}
