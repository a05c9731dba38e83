package org.apache.rocketmq.store.ha.autoswitch;

import org.apache.rocketmq.store.DefaultMessageStore;
import org.junit.Test;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;

public class DropCutMessageTest extends ReplicaTestBase {
    @Test
    public void copiesCutPropertiesAgainAfterACleanStop() throws Exception {
        restartWithinMessage("TAGS\1urgent\2", false);
    }

    @Test
    public void copiesCutPropertiesAgainAfterACrash() throws Exception {
        restartWithinMessage("TAGS\1urgent\2", true);
    }

    @Test
    public void copiesACutTopicAgain() throws Exception {
        restartWithinMessage("", false);
    }

    private void restartWithinMessage(String properties, boolean crashes) throws Exception {
        DefaultMessageStore master = promote(open(1), 1, 1L);
        long whole = put(master, 2);
        master.putMessage(message(TOPIC, 10, properties));
        DefaultMessageStore slave = open(2);
        copy(master, slave, master.getMaxPhyOffset() - 4);
        if (crashes) {
            crash(slave);
        } else {
            slave.shutdown();
        }
        DefaultMessageStore restarted = open(2);
        assertEquals(whole, restarted.getMaxPhyOffset());
        copy(master, restarted, master.getMaxPhyOffset());
        restarted.shutdown();
        assertArrayEquals(log(master), log(open(2)));
    }
}
