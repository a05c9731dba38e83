package org.apache.rocketmq.store.ha.autoswitch;

import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.GetMessageResult;
import org.apache.rocketmq.store.GetMessageStatus;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class AwaitUndispatchedOffsetTest extends ReplicaTestBase {
    @Test
    public void correctsOnlyAnOffsetBeyondTheLog() throws Exception {
        // The absent member keeps the messages unconfirmed.
        DefaultMessageStore master = promote(open(1), 1, 1L, 2L);
        put(master, 3);
        assertEquals(0, entries(master));

        GetMessageResult waiting = master.getMessage("group", TOPIC, 0, 3, 32, null);
        assertEquals(GetMessageStatus.OFFSET_OVERFLOW_ONE, waiting.getStatus());
        assertEquals(3, waiting.getNextBeginOffset());
        assertEquals(0, master.getMessage("group", TOPIC, 0, 4, 32, null).getNextBeginOffset());
    }
}
