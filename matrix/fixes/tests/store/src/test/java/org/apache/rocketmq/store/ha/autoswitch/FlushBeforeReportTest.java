package org.apache.rocketmq.store.ha.autoswitch;

import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.config.FlushDiskType;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class FlushBeforeReportTest extends ReplicaTestBase {
    @Test
    public void slaveHasFlushedEveryAcknowledgedMessage() throws Exception {
        settings = config -> config.setFlushDiskType(FlushDiskType.SYNC_FLUSH);
        DefaultMessageStore master = promote(open(1), 1, 1L, 2L);
        DefaultMessageStore slave = follow(open(2), master);
        // The periodic flush would hide a missing one.
        slave.getCommitLog().getFlushManager().shutdown();
        for (int i = 0; i < 300; i++) {
            assertEquals(PutMessageStatus.PUT_OK, send(master).get());
            assertEquals(master.getMaxPhyOffset(), slave.getFlushedWhere());
        }
    }
}
