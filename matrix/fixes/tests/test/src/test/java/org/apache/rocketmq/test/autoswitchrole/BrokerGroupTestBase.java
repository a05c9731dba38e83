package org.apache.rocketmq.test.autoswitchrole;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.ControllerConfig;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.controller.ControllerManager;
import org.apache.rocketmq.remoting.CommandCustomHeader;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.store.config.BrokerRole;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;
import org.awaitility.Awaitility;
import org.junit.After;
import org.junit.Rule;
import org.junit.rules.TemporaryFolder;

import static org.junit.Assert.assertTrue;

/** Runs a real controller and the brokers of one group in this JVM. */
public abstract class BrokerGroupTestBase {
    static final String TOPIC = "Orders";
    static final String GROUP = "Billing";

    @Rule
    public final TemporaryFolder folder = new TemporaryFolder();
    Consumer<MessageStoreConfig> settings = config -> { };
    Consumer<BrokerConfig> brokerSettings = config -> { };
    boolean electsUncleanMaster;
    ControllerManager controller;
    private final List<BrokerController> brokers = new ArrayList<>();
    private final Map<String, Integer> ports = new HashMap<>();
    private final int controllerPort = freePort();

    @After
    public void stopServers() {
        new ArrayList<>(brokers).forEach(this::stop);
        stopController();
    }

    void startController() {
        ControllerConfig config = new ControllerConfig();
        config.setControllerDLegerGroup("controllers");
        config.setControllerDLegerPeers("n0-127.0.0.1:" + controllerPort);
        config.setControllerDLegerSelfId("n0");
        config.setControllerStorePath(folder.getRoot() + "/controller");
        config.setMappedFileSize(1 << 20);
        config.setEnableElectUncleanMaster(electsUncleanMaster);
        // A restarted controller then keeps its master.
        config.setScanInactiveMasterInterval(600_000);
        controller = new ControllerManager(config, new NettyServerConfig(), new NettyClientConfig());
        assertTrue(controller.initialize());
        controller.start();
        await("a leading controller", controller.getController()::isLeaderState);
    }

    void stopController() {
        if (controller != null) {
            controller.shutdown();
            controller = null;
        }
    }

    /** Starts a broker on the files and the port that an earlier one of this name has left. */
    BrokerController start(String name) throws Exception {
        MessageStoreConfig store = new MessageStoreConfig();
        store.setStorePathRootDir(folder.getRoot() + "/" + name);
        store.setMappedFileSizeCommitLog(1 << 20);
        store.setMappedFileSizeTimerLog(1 << 20);
        store.setMaxHashSlotNum(100);
        store.setMaxIndexNum(1000);
        store.setHaListenPort(freePort());
        store.setHaSendHeartbeatInterval(200);
        store.setAllAckInSyncStateSet(true);
        store.setBrokerRole(BrokerRole.SLAVE);
        settings.accept(store);
        BrokerConfig config = new BrokerConfig();
        config.setBrokerName("group");
        config.setBrokerId(-1);
        config.setBrokerIP1("127.0.0.1");
        config.setBrokerIP2("127.0.0.1");
        config.setEnableControllerMode(true);
        config.setControllerAddr("127.0.0.1:" + controllerPort);
        config.setCheckSyncStateSetPeriod(600_000);
        config.setReviveQueueNum(1);
        brokerSettings.accept(config);
        NettyServerConfig server = new NettyServerConfig();
        server.setBindAddress("127.0.0.1");
        server.setListenPort(ports.computeIfAbsent(name, unused -> freePort()));
        BrokerController broker = new BrokerController(config, server, new NettyClientConfig(), store);
        assertTrue(broker.initialize());
        brokers.add(broker);
        broker.start();
        return broker;
    }

    void stop(BrokerController broker) {
        brokers.remove(broker);
        broker.shutdown();
    }

    /** Starts the controller and a master, and stores one message. */
    BrokerController startMaster() throws Exception {
        startController();
        BrokerController master = start("first");
        await("a master", () -> master.getReplicasManager().isMasterState() && !master.isIsolated());
        master.getTopicConfigManager().updateTopicConfig(new TopicConfig(TOPIC, 1, 1));
        assertTrue(master.getMessageStore().putMessage(message(master)).isOk());
        await("a queue entry", () -> master.getMessageStore().dispatchBehindBytes() == 0);
        return master;
    }

    /** Makes a lone master wait for a slave that never connects. */
    static void stallReplication(BrokerController master) {
        master.getMessageStore().setConfirmOffset(master.getMessageStore().getMaxPhyOffset());
        ((AutoSwitchHAService) master.getMessageStore().getHaService()).setSyncStateSet(new HashSet<>(Arrays.asList(1L, 2L)));
    }

    static MessageExtBrokerInner message(BrokerController broker) {
        MessageExtBrokerInner message = new MessageExtBrokerInner();
        message.setTopic(TOPIC);
        message.setBody(new byte[10]);
        message.setTags("urgent");
        message.setPropertiesString(MessageDecoder.messageProperties2String(message.getProperties()));
        message.setBornTimestamp(System.currentTimeMillis());
        message.setBornHost(broker.getStoreHost());
        message.setStoreHost(broker.getStoreHost());
        return message;
    }

    static RemotingCommand call(BrokerController broker, int code, CommandCustomHeader header) throws Exception {
        RemotingCommand request = RemotingCommand.createRequestCommand(code, header);
        return broker.getBrokerOuterAPI().getRemotingClient().invokeSync(broker.getBrokerAddr(), request, 30_000);
    }

    static void await(String expected, Callable<Boolean> condition) {
        Awaitility.await(expected).dontCatchUncaughtExceptions().atMost(40, TimeUnit.SECONDS).until(condition);
    }

    private static int freePort() {
        try (ServerSocket probe = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return probe.getLocalPort();
        } catch (IOException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
