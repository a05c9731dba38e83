package org.apache.rocketmq.store.ha.autoswitch;

import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.PutMessageStatus;
import org.junit.Test;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;

public class MasterTermTest extends ReplicaTestBase {
    @Test
    public void acknowledgesNoTruncatedSend() throws Exception {
        settings = config -> config.setSlaveTimeout(30_000);
        DefaultMessageStore master = promote(open(1), 1, 1L, 2L);
        long kept = put(master, 1);
        CompletableFuture<PutMessageStatus> waiting = send(master);
        demote(master, 2).truncateFiles(kept);
        promote(master, 3, 1L);
        assertNotEquals(PutMessageStatus.PUT_OK, waiting.join());
    }

    @Test
    public void appendsNothingAsASlave() throws Exception {
        assertEquals(PutMessageStatus.SERVICE_NOT_AVAILABLE, send(demote(promote(open(1), 1, 1L), 2)).join());
    }
}
