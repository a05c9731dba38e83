package org.apache.rocketmq.store.ha.autoswitch;

import java.net.Socket;
import java.nio.ByteBuffer;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.junit.Test;

import static org.junit.Assert.assertEquals;

public class ReadWholeHandshakeTest extends ReplicaTestBase {
    @Test
    public void readsAnIdThatArrivesInTwoPackets() throws Exception {
        DefaultMessageStore master = promote(open(1), 1, 1L);
        byte[] handshake = ByteBuffer.allocate(16).putInt(HAConnectionState.HANDSHAKE.ordinal()).putInt(0).putLong(2).array();
        try (Socket slave = new Socket("127.0.0.1", master.getMessageStoreConfig().getHaListenPort())) {
            slave.getOutputStream().write(handshake, 0, 13);
            await("the connection", () -> !ha(master).getConnectionList().isEmpty());
            AutoSwitchHAConnection connection = (AutoSwitchHAConnection) ha(master).getConnectionList().get(0);
            Thread.sleep(1000);
            assertEquals(-1, connection.getSlaveId());
            slave.getOutputStream().write(handshake, 13, 3);
            await("the id", () -> connection.getSlaveId() == 2);
        }
    }
}
