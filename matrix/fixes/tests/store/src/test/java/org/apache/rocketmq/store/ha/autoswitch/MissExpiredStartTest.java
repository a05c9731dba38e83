package org.apache.rocketmq.store.ha.autoswitch;

import java.util.Collections;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.GetMessageResult;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class MissExpiredStartTest extends ReplicaTestBase {
    @Test
    public void aPullSkipsTheExpiredFirstMessage() throws Exception {
        DefaultMessageStore master = promote(open(1), 1, 1L);
        put(master, 1);
        master.putMessage(message("Filler", LOG_FILE_SIZE / 2, ""));
        master.putMessage(message("Filler", LOG_FILE_SIZE / 2, ""));
        put(master, 1);
        awaitEntries(master, 2);
        await("expiry", () -> master.getCommitLog().deleteExpiredFile(0, 0, 0, true) > 0);

        GetMessageResult pulled = master.getMessage("group", TOPIC, 0, 0, 32, null);
        pulled.release();
        assertEquals(Collections.singletonList(1L), pulled.getMessageQueueOffset());
    }
}
