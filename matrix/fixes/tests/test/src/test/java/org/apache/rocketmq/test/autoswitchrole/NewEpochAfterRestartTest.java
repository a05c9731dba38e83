package org.apache.rocketmq.test.autoswitchrole;

import java.util.List;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.protocol.EpochEntry;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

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
}
