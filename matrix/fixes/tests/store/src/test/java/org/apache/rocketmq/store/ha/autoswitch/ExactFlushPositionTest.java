package org.apache.rocketmq.store.ha.autoswitch;

import org.apache.commons.lang3.reflect.FieldUtils;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MappedFileQueue;
import org.junit.Test;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

public class ExactFlushPositionTest extends ReplicaTestBase {
    @Test
    public void flushesWhatItRecoversAfterACrash() throws Exception {
        DefaultMessageStore killed = promote(open(1), 1, 1L);
        put(killed, 3);
        crash(killed);
        DefaultMessageStore restarted = open(1);
        restarted.flush();
        assertTrue(restarted.getCommitLog().getMappedFileQueue().getFirstMappedFile().getLastFlushTime() > 0);
    }

    @Test
    public void flushesAQueueThatATruncationHasScanned() throws Exception {
        settings = config -> config.setFlushIntervalConsumeQueue(600_000);
        DefaultMessageStore store = promote(open(1), 1, 1L);
        long end = put(store, 3);
        awaitEntries(store, 3);
        store.truncateDirtyLogicFiles(end);
        store.getQueueStore().flush();
        MappedFileQueue files = (MappedFileQueue) FieldUtils.readField(store.findConsumeQueue(TOPIC, 0), "mappedFileQueue", true);
        assertTrue(files.getFirstMappedFile().getLastFlushTime() > 0);
    }

    @Test
    public void flushesWhileItIsFenced() throws Exception {
        settings = config -> config.setEnableRunningFlagsInFlush(true);
        DefaultMessageStore store = promote(open(1), 1, 1L);
        store.getRunningFlags().makeFenced(true);
        assertEquals(put(store, 3), store.flush());
    }

    @Test
    public void flushesWhileItsDiskCountsAsFull() throws Exception {
        settings = config -> config.setEnableRunningFlagsInFlush(true);
        DefaultMessageStore store = promote(open(1), 1, 1L);
        store.getRunningFlags().getAndMakeDiskFull();
        assertEquals(put(store, 3), store.flush());
    }
}
