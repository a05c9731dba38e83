package org.apache.rocketmq.store.ha.autoswitch;

import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.StoreType;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class TruncateRocksdbQueuesTest extends ReplicaTestBase {
    @Test
    public void keepsExactlyTheEarlierEntries() throws Exception {
        settings = config -> config.setStoreType(StoreType.DEFAULT_ROCKSDB.getStoreType());
        DefaultMessageStore master = promote(open(1), 1, 1L);
        long kept = put(master, 3);
        put(master, 5);
        awaitEntries(master, 8);
        master.truncateFiles(kept);
        assertEquals(3, entries(master));
        master.truncateFiles(0);
        assertEquals(0, entries(master));
    }
}
