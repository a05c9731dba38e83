package org.apache.rocketmq.store.ha.autoswitch;

import java.io.DataInputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.rocketmq.remoting.protocol.EpochEntry;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.junit.Test;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;

public class RecordEmptyEpochsTest extends ReplicaTestBase {
    @Test
    public void formerMasterDropsWhatItNeverReplicated() throws Exception {
        DefaultMessageStore first = promote(open(1), 1, 1L);
        DefaultMessageStore second = follow(open(2), first);
        await("the first epoch", () -> ha(second).getLastEpoch() == 1);
        promote(second, 2, 2L);
        first.putMessage(message("Unreplicated", 10, ""));
        put(second, 3);
        follow(first, second);
        await("equal logs", () -> Arrays.equals(log(first), log(second)));
        assertEquals(ha(second).getEpochEntries(), ha(first).getEpochEntries());
    }

    @Test
    public void slaveReplacesItsOwnEpochWithTheEmptyOnesOfItsMaster() throws Exception {
        DefaultMessageStore master = promote(open(1), 1, 1L);
        put(master, 2);
        DefaultMessageStore slave = follow(open(2), master);
        awaitEntries(slave, 2);
        put(promote(slave, 2, 2L), 1);
        promote(master, 3, 1L);
        put(promote(master, 4, 1L), 3);
        follow(slave, promote(master, 5, 1L));
        awaitEntries(slave, 5);
        assertEquals(ha(master).getEpochEntries(), ha(slave).getEpochEntries());
    }

    @Test
    public void unpatchedSlaveTruncatesOnlyAtItsFirstHandshakeOfAnEpoch() throws Exception {
        DefaultMessageStore master = promote(promote(open(1), 1, 1L), 2, 1L);
        long end = put(master, 3);
        assertEquals(0, truncationPointInFirstEpoch(master, end));
        assertEquals(end, truncationPointInFirstEpoch(master, end));
        DefaultMessageStore patched = follow(open(2), master);
        awaitEntries(patched, 3);
        assertEquals(ha(master).getEpochEntries(), ha(patched).getEpochEntries());
        assertEquals(0, truncationPointInFirstEpoch(promote(master, 3, 1L), end));
    }

    @Test
    public void unpatchedSlaveKeepsAnEpochThatBeganWithoutAHandshake() throws Exception {
        DefaultMessageStore master = promote(open(1), 1, 1L);
        follow(open(2), master);
        ha(master).changeToMasterWhenLastRoleIsMaster(3);
        long end = put(master, 3);
        await("the report", () -> ha(master).getPush2SlaveMaxOffset().get() == end);
        assertEquals(end, truncationPointInFirstEpoch(master, end));
    }

    /** Shakes hands as a slave that has refused every later epoch. */
    private static long truncationPointInFirstEpoch(DefaultMessageStore master, long logEnd) throws Exception {
        try (Socket slave = new Socket("127.0.0.1", master.getMessageStoreConfig().getHaListenPort())) {
            List<EpochEntry> epochs = shakeHands(slave);
            new DataInputStream(slave.getInputStream()).readInt();
            EpochFileCache theirs = new EpochFileCache();
            theirs.initCacheFromEntries(epochs);
            EpochFileCache ours = new EpochFileCache();
            ours.appendEntry(new EpochEntry(1, 0, logEnd));
            return ours.findConsistentPoint(theirs);
        }
    }

    /** Returns the master's epochs, and asks for its whole log. */
    private static List<EpochEntry> shakeHands(Socket slave) throws Exception {
        slave.getOutputStream().write(ByteBuffer.allocate(16).putInt(HAConnectionState.HANDSHAKE.ordinal()).putInt(0).putLong(2).array());
        DataInputStream response = new DataInputStream(slave.getInputStream());
        ByteBuffer header = ByteBuffer.allocate(AutoSwitchHAConnection.HANDSHAKE_HEADER_SIZE);
        response.readFully(header.array());
        List<EpochEntry> epochs = new ArrayList<>();
        while (epochs.size() < header.getInt(4) / AutoSwitchHAConnection.EPOCH_ENTRY_SIZE) {
            epochs.add(new EpochEntry(response.readInt(), response.readLong()));
        }
        slave.getOutputStream().write(ByteBuffer.allocate(12).putInt(HAConnectionState.TRANSFER.ordinal()).putLong(0).array());
        return epochs;
    }

    @Test
    public void framesSkipAnEpochThatEndedEmpty() throws Exception {
        DefaultMessageStore master = promote(open(1), 1, 1L);
        put(master, 1);
        long end = put(promote(promote(master, 2, 1L), 3, 1L), 1);
        try (Socket slave = new Socket("127.0.0.1", master.getMessageStoreConfig().getHaListenPort())) {
            shakeHands(slave);
            DataInputStream frames = new DataInputStream(slave.getInputStream());
            ByteBuffer header = ByteBuffer.allocate(AutoSwitchHAConnection.TRANSFER_HEADER_SIZE);
            for (long received = 0; received < end; received += header.getInt(4)) {
                frames.readFully(header.array());
                frames.readFully(new byte[header.getInt(4)]);
                assertNotEquals(2, header.getInt(16));
            }
            assertEquals(3, header.getInt(16));
        }
    }

    @Test
    public void emptyEpochExpiresWithTheNextOne() {
        EpochFileCache epochs = new EpochFileCache();
        epochs.initCacheFromEntries(Arrays.asList(new EpochEntry(4, 0), new EpochEntry(5, 100), new EpochEntry(6, 100), new EpochEntry(7, 300)));
        epochs.truncatePrefixByOffset(200);
        assertEquals(5, epochs.firstEntry().getEpoch());
        epochs.truncatePrefixByOffset(300);
        assertEquals(7, epochs.firstEntry().getEpoch());
    }
}
