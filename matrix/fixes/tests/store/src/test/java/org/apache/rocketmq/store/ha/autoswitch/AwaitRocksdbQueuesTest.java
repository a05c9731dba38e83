package org.apache.rocketmq.store.ha.autoswitch;

import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.StoreType;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class AwaitRocksdbQueuesTest extends ReplicaTestBase {
    @Test
    public void newMasterReusesNoQueueOffset() throws Exception {
        settings = config -> config.setStoreType(StoreType.DEFAULT_ROCKSDB.getStoreType());
        AtomicBoolean hasPaused = new AtomicBoolean();
        onQueued = () -> UtilAll.sleep(hasPaused.getAndSet(true) ? 0 : 3000);
        DefaultMessageStore master = promote(open(1), 1, 1L);
        put(master, 1);
        await("a pause of the thread that writes the queues", hasPaused::get);
        put(master, 4);
        promote(master, 2, 1L);
        assertEquals(5, master.putMessage(message(TOPIC, 10, "")).getAppendMessageResult().getLogicsOffset());
    }
}
