// Drives single stores of RocketMQ 5.5.1 in each storage mode, without a socket, and prints "RESULT <mode> <check> <value>".
// The argument is a folder for the stores.
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.RocksDBMessageStore;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;
import org.apache.rocketmq.store.stats.BrokerStatsManager;

public class StoreProbe {
  final String mode;
  final String root;
  DefaultMessageStore store;
  AutoSwitchHAService replication;

  StoreProbe(String mode, String root) {
    this.mode = mode;
    this.root = root;
  }

  public static void main(String[] args) {
    System.setProperty("user.home", args[0]);
    for (String mode : List.of("default", "writeWithoutMmap", "transientStorePool", "rocksDB")) {
      String folder = args[0] + "/" + mode;
      print(mode + " truncation", new StoreProbe(mode, folder + "-truncation")::truncation);
      print(mode + " recovery", new StoreProbe(mode, folder + "-recovery")::recovery);
    }
    Runtime.getRuntime().halt(0);
  }

  static void print(String check, Callable<String> probe) {
    try {
      System.out.println("RESULT " + check + " " + probe.call());
    } catch (Throwable thrown) {
      System.out.println("RESULT " + check + " threw " + thrown);
    }
  }

  /** Truncates 5 of 8 messages, writes 2 to another queue, and restarts. */
  String truncation() throws Exception {
    open(Set.of(1L));
    put("Quiet", 3);
    long common = store.getMaxPhyOffset();
    put("Quiet", 5);
    await(() -> entries() == 8);
    store.truncateFiles(common);
    put("Other", 2);
    long end = store.getMaxPhyOffset();
    // Otherwise the restart dispatches the log again, which would hide a queue that was cut too far.
    store.setConfirmOffset(end);
    store.shutdown();
    open(Set.of(1L));
    String result = "entries=" + entries() + " returnedBytes=" + (store.getMaxPhyOffset() - end);
    store.shutdown();
    return result;
  }

  /** Restarts with 3 confirmed and 2 unconfirmed messages, appends a sixth, and tries one more as a slave. */
  String recovery() throws Exception {
    open(Set.of(1L));
    put("Quiet", 3);
    await(() -> entries() == 3);
    store.setConfirmOffset(store.getMaxPhyOffset());
    replication.setSyncStateSet(Set.of(1L, 2L));
    put("Quiet", 2);
    store.shutdown();
    open(Set.of(1L, 2L));
    String result = "entries=" + entries() + " next=" + put("Quiet", 1).getAppendMessageResult().getLogicsOffset();
    store.getMessageStoreConfig().setBrokerRole("SLAVE");
    replication.changeToSlave(null, 2, 1L);
    result += " asSlave=" + put("Quiet", 1).getPutMessageStatus();
    store.shutdown();
    return result;
  }

  void open(Set<Long> syncStateSet) throws Exception {
    MessageStoreConfig config = new MessageStoreConfig();
    config.setStorePathRootDir(root);
    config.setMappedFileSizeCommitLog(1 << 20);
    config.setMaxHashSlotNum(100);
    config.setMaxIndexNum(1000);
    config.setAllAckInSyncStateSet(true);
    config.setBrokerRole("SLAVE");
    config.setWriteWithoutMmap(mode.equals("writeWithoutMmap"));
    config.setTransientStorePoolEnable(mode.equals("transientStorePool"));
    BrokerConfig broker = new BrokerConfig();
    broker.setEnableControllerMode(true);
    BrokerStatsManager stats = new BrokerStatsManager("cluster", false);
    if (mode.equals("rocksDB")) {
      config.setStoreType("defaultRocksDB");
      store = new RocksDBMessageStore(config, stats, null, broker, new ConcurrentHashMap<>());
    } else {
      store = new DefaultMessageStore(config, stats, null, broker, new ConcurrentHashMap<>());
    }
    // The real service would listen on every interface.
    replication = new AutoSwitchHAService() {
      @Override public void start() {}
      @Override public void shutdown() {
        if (getHAClient() != null) getHAClient().shutdown();
      }
    };
    var field = DefaultMessageStore.class.getDeclaredField("haService");
    field.setAccessible(true);
    field.set(store, replication);
    if (!store.load()) throw new IllegalStateException("the store did not load");
    store.start();
    replication.setLocalBrokerId(1L);
    replication.setSyncStateSet(syncStateSet);
    replication.changeToMaster(1);
    config.setBrokerRole("SYNC_MASTER");
  }

  PutMessageResult put(String topic, int count) throws Exception {
    PutMessageResult last = null;
    for (int i = 0; i < count; i++) {
      MessageExtBrokerInner message = new MessageExtBrokerInner();
      message.setTopic(topic);
      message.setBody(new byte[50]);
      message.setWaitStoreMsgOK(false);
      message.setBornHost(new InetSocketAddress("127.0.0.1", 1));
      message.setStoreHost(message.getBornHost());
      last = store.putMessage(message);
    }
    await(() -> store.getMaxPhyOffset() == store.getCommitLog().getMappedFileQueue().getMaxWrotePosition());
    return last;
  }

  long entries() {
    return store.findConsumeQueue("Quiet", 0).getMaxOffsetInQueue();
  }

  static void await(BooleanSupplier condition) throws InterruptedException {
    for (int polls = 0; !condition.getAsBoolean(); polls++) {
      if (polls == 3000) throw new IllegalStateException("timed out");
      Thread.sleep(10);
    }
  }
}
