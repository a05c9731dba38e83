package org.apache.rocketmq.store.ha.autoswitch;

import java.net.InetAddress;
import java.net.ServerSocket;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.junit.Test;

public class FollowElectedMasterTest extends ReplicaTestBase {
    @Test
    public void leavesAMasterThatDoesNotAnswerTheHandshake() throws Exception {
        settings = config -> config.setHaHousekeepingInterval(1000);
        DefaultMessageStore master = promote(open(1), 1, 1L);
        DefaultMessageStore slave = demote(open(2), 1);
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"))) {
            ha(slave).updateHaMasterAddress("127.0.0.1:" + silent.getLocalPort());
            await("first connection", () -> ha(slave).getHAClient().getCurrentState() == HAConnectionState.HANDSHAKE);
            ha(slave).updateHaMasterAddress("127.0.0.1:" + master.getMessageStoreConfig().getHaListenPort());
            await("second connection", () -> !ha(master).getConnectionList().isEmpty());
        }
    }
}
