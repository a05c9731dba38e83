package org.apache.rocketmq.store.ha.autoswitch;

import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.PutMessageStatus;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class CheckSecondAppendTest extends ReplicaTestBase {
    @Test
    public void refusesAMessageThatFitsNoFile() throws Exception {
        DefaultMessageStore master = promote(open(1), 1, 1L);
        assertEquals(PutMessageStatus.MESSAGE_ILLEGAL, master.putMessage(message(TOPIC, LOG_FILE_SIZE, "")).getPutMessageStatus());
    }
}
