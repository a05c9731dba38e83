package org.apache.rocketmq.store.ha.autoswitch;

import org.apache.rocketmq.store.DefaultMessageStore;
import org.junit.Test;

public class ReuseFullFileTest extends ReplicaTestBase {
    @Test
    public void readsNewMessagesInAFileThatWasFull() throws Exception {
        settings = config -> config.setTransientStorePoolEnable(true);
        DefaultMessageStore master = promote(open(1), 1, 1L);
        long kept = put(master, 1);
        master.putMessage(message(TOPIC, LOG_FILE_SIZE * 2 / 3, ""));
        master.putMessage(message(TOPIC, LOG_FILE_SIZE * 2 / 3, ""));
        awaitEntries(master, 3);
        master.truncateFiles(kept);
        put(master, 1);
        awaitEntries(master, 2);
    }
}
