package org.apache.rocketmq.store.ha.autoswitch;

import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.config.FlushDiskType;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class DispatchAfterFlushTest extends ReplicaTestBase {
    @Test
    public void queuesAMessageOnlyOnceItIsFlushed() throws Exception {
        settings = config -> {
            config.setFlushDiskType(FlushDiskType.SYNC_FLUSH);
            config.setFlushIntervalConsumeQueue(600_000);
        };
        DefaultMessageStore master = promote(open(1), 1, 1L);
        master.getCommitLog().getFlushManager().shutdown();
        put(master, 1);
        Thread.sleep(1000);
        assertEquals(0, entries(master));
        master.flush();
        awaitEntries(master, 1);
    }
}
