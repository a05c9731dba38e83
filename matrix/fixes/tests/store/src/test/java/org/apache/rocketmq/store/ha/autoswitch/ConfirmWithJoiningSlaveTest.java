package org.apache.rocketmq.store.ha.autoswitch;

import java.io.DataInputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class ConfirmWithJoiningSlaveTest extends ReplicaTestBase {
    @Test
    public void confirmsOnlyWhatAProposedSlaveHas() throws Exception {
        DefaultMessageStore master = promote(open(1), 1, 1L);
        long proposedAt = put(master, 2);
        ha(master).maybeExpandInSyncStateSet(2L, proposedAt);
        put(master, 1);
        assertEquals(proposedAt, master.getConfirmOffset());
        follow(open(2), master);
        awaitEntries(master, 3);
    }

    @Test
    public void waitsForAMemberThatHasReportedNothing() throws Exception {
        DefaultMessageStore master = promote(open(1), 1, 1L, 2L);
        put(master, 1);
        try (Socket slave = new Socket("127.0.0.1", master.getMessageStoreConfig().getHaListenPort())) {
            slave.getOutputStream().write(ByteBuffer.allocate(16).putInt(HAConnectionState.HANDSHAKE.ordinal()).putInt(0).putLong(2).array());
            new DataInputStream(slave.getInputStream()).readInt();
            assertEquals(0, ha(master).computeConfirmOffset());
        }
    }
}
