package org.apache.rocketmq.store.ha.autoswitch;

import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MessageArrivingListener;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.RocksDBMessageStore;
import org.apache.rocketmq.store.config.BrokerRole;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.apache.rocketmq.store.stats.BrokerStatsManager;
import org.awaitility.Awaitility;
import org.junit.After;
import org.junit.Rule;
import org.junit.rules.TemporaryFolder;

import static org.junit.Assert.assertTrue;

/** Runs real stores in controller mode. The test takes the place of the controller. */
public abstract class ReplicaTestBase {
    static final int LOG_FILE_SIZE = 1 << 20;
    static final int QUEUE_FILE_SIZE = 4000;
    static final String TOPIC = "Orders";

    @Rule
    public final TemporaryFolder folder = new TemporaryFolder();
    Consumer<MessageStoreConfig> settings = config -> { };
    Runnable onQueued = () -> { };
    private final List<DefaultMessageStore> opened = new ArrayList<>();

    @After
    public void stopStores() {
        opened.parallelStream().filter(store -> !store.isShutdown()).forEach(DefaultMessageStore::shutdown);
    }

    /** Starts the replica with this id, on the files that it has left. */
    DefaultMessageStore open(long id) throws Exception {
        MessageStoreConfig config = new MessageStoreConfig();
        config.setStorePathRootDir(file(id, "").getPath());
        config.setMappedFileSizeCommitLog(LOG_FILE_SIZE);
        config.setMappedFileSizeTimerLog(LOG_FILE_SIZE);
        config.setMappedFileSizeConsumeQueue(QUEUE_FILE_SIZE);
        config.setMaxHashSlotNum(100);
        config.setMaxIndexNum(1000);
        config.setHaListenPort(0);
        config.setHaSendHeartbeatInterval(200);
        config.setAllAckInSyncStateSet(true);
        config.setBrokerRole(BrokerRole.SLAVE);
        settings.accept(config);
        BrokerConfig broker = new BrokerConfig();
        broker.setEnableControllerMode(true);
        broker.setBrokerId(id);
        BrokerStatsManager stats = new BrokerStatsManager("cluster", false);
        MessageArrivingListener listener = (topic, queue, offset, tags, time, bits, properties) -> onQueued.run();
        DefaultMessageStore store = config.isEnableRocksDBStore()
            ? new RocksDBMessageStore(config, stats, listener, broker, new ConcurrentHashMap<>())
            : new DefaultMessageStore(config, stats, listener, broker, new ConcurrentHashMap<>());
        assertTrue(store.load());
        store.start();
        opened.add(store);
        ha(store).setLocalBrokerId(id);
        return store;
    }

    File file(long id, String name) {
        return new File(folder.getRoot(), id + "/" + name);
    }

    void crash(DefaultMessageStore store) throws IOException {
        store.shutdown();
        assertTrue(file(ha(store).getLocalBrokerId(), "abort").createNewFile());
    }

    static DefaultMessageStore promote(DefaultMessageStore store, int epoch, Long... members) throws Exception {
        ha(store).setSyncStateSet(set(members));
        ha(store).changeToMaster(epoch);
        store.getMessageStoreConfig().setBrokerRole(BrokerRole.SYNC_MASTER);
        return store;
    }

    static DefaultMessageStore demote(DefaultMessageStore store, int epoch) {
        store.getMessageStoreConfig().setBrokerRole(BrokerRole.SLAVE);
        ha(store).changeToSlave("", epoch, ha(store).getLocalBrokerId());
        return store;
    }

    /** Returns after the handshake. */
    static DefaultMessageStore follow(DefaultMessageStore slave, DefaultMessageStore master) {
        demote(slave, (int) master.getStateMachineVersion());
        ha(slave).updateHaMasterAddress("127.0.0.1:" + master.getMessageStoreConfig().getHaListenPort());
        await("handshake", () -> ha(slave).getHAClient().getCurrentState() == HAConnectionState.TRANSFER);
        return slave;
    }

    static byte[] log(DefaultMessageStore store) {
        ByteBuffer bytes = ByteBuffer.allocate((int) store.getMaxPhyOffset());
        store.getData(0, bytes.capacity(), bytes);
        return bytes.array();
    }

    /** Appends one replication frame, which ends at that offset. */
    static void copy(DefaultMessageStore from, DefaultMessageStore to, long end) {
        int start = (int) to.getMaxPhyOffset();
        assertTrue(to.appendToCommitLog(start, log(from), start, (int) end - start));
    }

    static MessageExtBrokerInner message(String topic, int bodySize, String properties) {
        MessageExtBrokerInner message = new MessageExtBrokerInner();
        message.setTopic(topic);
        message.setBody(new byte[bodySize]);
        message.setWaitStoreMsgOK(false);
        message.setPropertiesString(properties);
        message.setBornHost(new InetSocketAddress("127.0.0.1", 1));
        message.setStoreHost(message.getBornHost());
        return message;
    }

    /** Stores a message that waits for the replicas. */
    static CompletableFuture<PutMessageStatus> send(DefaultMessageStore store) {
        MessageExtBrokerInner message = message(TOPIC, 10, "");
        message.setWaitStoreMsgOK(true);
        return store.asyncPutMessage(message).thenApply(PutMessageResult::getPutMessageStatus);
    }

    /** Stores messages that do not wait for the replicas, and returns the end of the log. */
    static long put(DefaultMessageStore store, int count) {
        for (int i = 0; i < count; i++) {
            assertTrue(store.putMessage(message(TOPIC, 10, "TAGS\1urgent\2")).isOk());
        }
        return store.getCommitLog().getMappedFileQueue().getMaxWrotePosition();
    }

    static long entries(DefaultMessageStore store) {
        return store.findConsumeQueue(TOPIC, 0).getMaxOffsetInQueue();
    }

    static void awaitEntries(DefaultMessageStore store, long count) {
        await(count + " queue entries", () -> entries(store) == count);
    }

    static void await(String expected, Callable<Boolean> condition) {
        Awaitility.await(expected).dontCatchUncaughtExceptions().atMost(20, TimeUnit.SECONDS).until(condition);
    }

    static AutoSwitchHAService ha(DefaultMessageStore store) {
        return (AutoSwitchHAService) store.getHaService();
    }

    static Set<Long> set(Long... ids) {
        return new HashSet<>(Arrays.asList(ids));
    }
}
