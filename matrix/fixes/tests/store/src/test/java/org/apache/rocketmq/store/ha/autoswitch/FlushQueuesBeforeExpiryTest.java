package org.apache.rocketmq.store.ha.autoswitch;

import org.apache.commons.lang3.reflect.FieldUtils;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MappedFileQueue;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class FlushQueuesBeforeExpiryTest extends ReplicaTestBase {
    @Test
    public void flushesTheEntriesOfADeletedFile() throws Exception {
        settings = config -> config.setFlushIntervalConsumeQueue(600_000);
        DefaultMessageStore store = promote(open(1), 1, 1L);
        store.putMessage(message(TOPIC, LOG_FILE_SIZE / 2, ""));
        store.putMessage(message(TOPIC, LOG_FILE_SIZE / 2, ""));
        awaitEntries(store, 2);
        await("expiry", () -> store.getCommitLog().deleteExpiredFile(0, 0, 0, true) > 0);

        MappedFileQueue queue = (MappedFileQueue) FieldUtils.readField(store.findConsumeQueue(TOPIC, 0), "mappedFileQueue", true);
        assertEquals(0, queue.remainHowManyDataToFlush());
    }
}
