// Drives single stores of RocketMQ 5.5.1 in each storage mode, without a socket, and prints "RESULT <mode> <check> <value>".
// The argument is a folder for the stores.
import java.io.File;
import java.io.RandomAccessFile;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MessageArrivingListener;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.RocksDBMessageStore;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAClient;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;
import org.apache.rocketmq.store.stats.BrokerStatsManager;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerMetrics;

public class StoreProbe {
  static final int FILE_SIZE = 1 << 20;

  final String mode;
  final String root;
  /** Once set, the thread that writes the queues pauses after its next entry. */
  final AtomicBoolean pausesQueues = new AtomicBoolean();
  DefaultMessageStore store;
  AutoSwitchHAService replication;

  StoreProbe(String mode, String root) {
    this.mode = mode;
    this.root = root;
  }

  public static void main(String[] args) throws Exception {
    System.setProperty("user.home", args[0]);
    List<Future<String>> results = new ArrayList<>();
    for (String mode : List.of("default", "writeWithoutMmap", "transientStorePool", "rocksDB")) {
      // A store sleeps for 3 s when it stops, so the modes run together. Several RocksDB stores at once can crash the JVM.
      var thread = Executors.newSingleThreadExecutor();
      results.add(thread.submit(check(args[0], mode, "truncation", StoreProbe::truncation)));
      results.add(thread.submit(check(args[0], mode, "recovery", StoreProbe::recovery)));
      results.add(thread.submit(check(args[0], mode, "tornLog", StoreProbe::tornLog)));
      results.add(thread.submit(check(args[0], mode, "lostLog", probe -> probe.lostLog(false))));
      results.add(thread.submit(check(args[0], mode, "lostLogInCrash", probe -> probe.lostLog(true))));
      results.add(thread.submit(check(args[0], mode, "emptyQueueFile", StoreProbe::emptyQueueFile)));
      results.add(thread.submit(check(args[0], mode, "slowQueues", StoreProbe::slowQueues)));
      results.add(thread.submit(check(args[0], mode, "timers", StoreProbe::timers)));
      results.add(thread.submit(check(args[0], mode, "oversized", StoreProbe::oversized)));
    }
    System.out.println(check(args[0], "default", "proposals", StoreProbe::proposals).call());
    for (var result : results) System.out.println(result.get());
    Runtime.getRuntime().halt(0);
  }

  interface Check {
    String run(StoreProbe probe) throws Exception;
  }

  static Callable<String> check(String folder, String mode, String name, Check check) {
    return () -> {
      String prefix = "RESULT " + mode + " " + name + " ";
      StoreProbe probe = new StoreProbe(mode, folder + "/" + mode + "-" + name);
      try {
        return prefix + check.run(probe);
      } catch (Throwable thrown) {
        return prefix + "threw " + thrown;
      } finally {
        if (probe.store != null) probe.store.shutdown();
      }
    };
  }

  /** Truncates 5 of 8 messages, the whole of another queue and two later files, writes 2 to a third queue, and restarts. */
  String truncation() throws Exception {
    open(Set.of(1L));
    put("Quiet", 3);
    long common = store.getMaxPhyOffset();
    put("Quiet", 5);
    for (int i = 0; i < 3; i++) put("Emptied", FILE_SIZE * 2 / 3, Map.of());
    await(() -> entries("Quiet") == 8 && entries("Emptied") == 3);
    // A reader holds the last file.
    store.getCommitLogData(2L * FILE_SIZE);
    store.truncateFiles(common);
    int files = new File(root, "commitlog").list((folder, name) -> Long.parseLong(name) <= 2L * FILE_SIZE).length;
    put("Other", 2);
    long end = store.getMaxPhyOffset();
    // Otherwise the restart dispatches the log again, which would hide a queue that was cut too far.
    store.setConfirmOffset(end);
    store.shutdown();
    open(Set.of(1L));
    String result = "files=" + files + " entries=" + entries("Quiet") + " emptied=" + entries("Emptied");
    result += " returnedBytes=" + (store.getMaxPhyOffset() - end);
    long refilled = put("Emptied", 1).getAppendMessageResult().getWroteOffset();
    await(() -> entries("Emptied") > 0);
    return result + " refilled=" + (store.findConsumeQueue("Emptied", 0).get(0).getPos() == refilled);
  }

  /** Crashes with the third of 5 messages torn, writes one of the same size, and restarts. */
  String tornLog() throws Exception {
    open(Set.of(1L));
    put("Quiet", 2);
    long torn = store.getMaxPhyOffset();
    put("Quiet", 3);
    store.shutdown();
    try (var log = new RandomAccessFile(root + "/commitlog/" + "0".repeat(20), "rw")) {
      log.seek(torn);
      log.writeLong(0);
    }
    new File(root, "abort").createNewFile();
    open(Set.of(1L));
    put("Quiet", 1);
    long end = store.getMaxPhyOffset();
    store.shutdown();
    open(Set.of(1L));
    return "returnedBytes=" + (store.getMaxPhyOffset() - end);
  }

  /** Loses a log of 5 messages in two epochs, keeps its other files, and copies the log again as a slave. */
  String lostLog(boolean hasCrashed) throws Exception {
    open(Set.of(1L));
    put("Quiet", 2);
    replication.changeToMaster(2);
    put("Quiet", 3);
    byte[] log = new byte[(int) store.getMaxPhyOffset()];
    store.getData(0, log.length, ByteBuffer.wrap(log));
    var epochs = replication.getEpochEntries();
    store.setConfirmOffset(log.length);
    store.shutdown();
    UtilAll.deleteFile(new File(root, "commitlog"));
    if (hasCrashed) new File(root, "abort").createNewFile();
    load();
    replication.changeToSlave(null, 3, 1L);
    // The client would get the master's epochs over a socket.
    var compare = AutoSwitchHAClient.class.getDeclaredMethod("doTruncate", List.class, long.class);
    var reported = AutoSwitchHAClient.class.getDeclaredField("currentReportedOffset");
    compare.setAccessible(true);
    reported.setAccessible(true);
    replication.getHAClient().shutdown();
    compare.invoke(replication.getHAClient(), epochs, (long) log.length);
    String result = "reported=" + reported.get(replication.getHAClient()) + " confirmed=" + store.getConfirmOffset();
    store.appendToCommitLog(0, log, 0, log.length);
    store.setConfirmOffset(log.length);
    await(() -> entries("Quiet") == 5);
    return result;
  }

  /** Crashes with the files of two queues zeroed. One has no message yet, and the log has only the last 2 of the other's 5. */
  String emptyQueueFile() throws Exception {
    open(Set.of(1L));
    put("Late", 3);
    for (int i = 0; i < 2; i++) put("Other", FILE_SIZE * 2 / 3, Map.of());
    put("Late", 2);
    await(() -> entries("Late") == 5);
    store.setConfirmOffset(store.getMaxPhyOffset());
    store.shutdown();
    new File(root, "commitlog/" + "0".repeat(20)).delete();
    for (String topic : List.of("Quiet", "Late")) {
      File queue = new File(root, "consumequeue/" + topic + "/0");
      queue.mkdirs();
      try (var file = new RandomAccessFile(new File(queue, "0".repeat(20)), "rw")) {
        file.setLength(0);
        file.setLength(store.getMessageStoreConfig().getMappedFileSizeConsumeQueue());
      }
    }
    new File(root, "abort").createNewFile();
    open(Set.of(1L));
    return "entries=" + entries("Quiet") + " late=" + entries("Late");
  }

  /** Becomes master while 4 of 5 messages wait for their queue entries, and appends a sixth. */
  String slowQueues() throws Exception {
    open(Set.of(1L));
    pausesQueues.set(true);
    put("Quiet", 1);
    await(() -> !pausesQueues.get());
    put("Quiet", 4);
    replication.changeToMaster(2);
    return "next=" + put("Quiet", 1).getAppendMessageResult().getLogicsOffset();
  }

  /** Replaces two timer messages by two of the same size: one is due later than its predecessor, and one at the same time. */
  String timers() throws Exception {
    open(Set.of(1L));
    MessageStoreConfig config = store.getMessageStoreConfig();
    config.setMappedFileSizeTimerLog(FILE_SIZE);
    var checkpoint = new TimerCheckpoint(root + "/timercheck");
    checkpoint.setLastReadTimeMs(System.currentTimeMillis() / 1000 * 1000);
    var timer = new TimerMessageStore(store, config, checkpoint, new TimerMetrics(root + "/timermetrics"), null);
    store.setTimerMessageStore(timer);
    timer.load();
    checkpoint.setMasterTimerQueueOffset(3);
    timer.start(false);
    put("Other", 1);
    long common = store.getMaxPhyOffset();
    long due = System.currentTimeMillis() / 1000 * 1000 + 5000;
    putTimer(due - 1000);
    putTimer(due);
    await(() -> timer.getCommitQueueOffset() == 2);
    store.truncateFiles(common);
    putTimer(due);
    putTimer(due);
    await(() -> timer.getAllCongestNum() == 4 || System.currentTimeMillis() > due);
    timer.setShouldRunningDequeue(true);
    await(() -> timer.getCurrReadTimeMs() > due + 1000);
    timer.shutdown();
    return "delivered=" + entries("Quiet");
  }

  void putTimer(long due) throws Exception {
    put(TimerMessageStore.TIMER_TOPIC, 50, Map.of("TIMER_OUT_MS", "" + due, "REAL_TOPIC", "Quiet", "REAL_QID", "0"));
  }

  String oversized() throws Exception {
    open(Set.of(1L));
    return put("Quiet", FILE_SIZE, Map.of()).getPutMessageStatus() + " then=" + put("Quiet", 1).getPutMessageStatus();
  }

  /** Proposes to add replica 3, gets no response, and proposes to remove replica 2. */
  String proposals() throws Exception {
    open(Set.of(1L, 2L));
    replication.maybeExpandInSyncStateSet(3L, 0);
    replication.maybeShrinkSyncStateSet();
    String result = "awaited=" + replication.getSyncStateSet();
    replication.setSyncStateSet(Set.of(1L));
    replication.maybeExpandInSyncStateSet(2L, 0);
    return result + " later=" + replication.getSyncStateSet();
  }

  /** Restarts with 3 confirmed and 2 unconfirmed messages, appends a sixth, and tries one more as a slave. */
  String recovery() throws Exception {
    open(Set.of(1L));
    put("Quiet", 3);
    await(() -> entries("Quiet") == 3);
    store.setConfirmOffset(store.getMaxPhyOffset());
    replication.setSyncStateSet(Set.of(1L, 2L));
    put("Quiet", 2);
    store.shutdown();
    open(Set.of(1L, 2L));
    String result = "entries=" + entries("Quiet") + " next=" + put("Quiet", 1).getAppendMessageResult().getLogicsOffset();
    store.getMessageStoreConfig().setBrokerRole("SLAVE");
    replication.changeToSlave(null, 2, 1L);
    return result + " asSlave=" + put("Quiet", 1).getPutMessageStatus();
  }

  void open(Set<Long> syncStateSet) throws Exception {
    load();
    replication.setSyncStateSet(syncStateSet);
    replication.changeToMaster(1);
    store.getMessageStoreConfig().setBrokerRole("SYNC_MASTER");
  }

  void load() throws Exception {
    MessageStoreConfig config = new MessageStoreConfig();
    config.setStorePathRootDir(root);
    config.setMappedFileSizeCommitLog(FILE_SIZE);
    config.setMaxHashSlotNum(100);
    config.setMaxIndexNum(1000);
    config.setAllAckInSyncStateSet(true);
    config.setBrokerRole("SLAVE");
    config.setWriteWithoutMmap(mode.equals("writeWithoutMmap"));
    config.setTransientStorePoolEnable(mode.equals("transientStorePool"));
    BrokerConfig broker = new BrokerConfig();
    broker.setEnableControllerMode(true);
    BrokerStatsManager stats = new BrokerStatsManager("cluster", false);
    MessageArrivingListener listener = (topic, queue, offset, tags, time, bits, properties) -> {
      if (pausesQueues.getAndSet(false)) UtilAll.sleep(2000);
    };
    if (mode.equals("rocksDB")) {
      config.setStoreType("defaultRocksDB");
      store = new RocksDBMessageStore(config, stats, listener, broker, new ConcurrentHashMap<>());
    } else {
      store = new DefaultMessageStore(config, stats, listener, broker, new ConcurrentHashMap<>());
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
  }

  PutMessageResult put(String topic, int count) throws Exception {
    PutMessageResult last = null;
    for (int i = 0; i < count; i++) last = put(topic, 50, Map.of());
    return last;
  }

  PutMessageResult put(String topic, int bodySize, Map<String, String> properties) throws Exception {
    MessageExtBrokerInner message = new MessageExtBrokerInner();
    message.setTopic(topic);
    message.setBody(new byte[bodySize]);
    message.setWaitStoreMsgOK(false);
    message.setPropertiesString(MessageDecoder.messageProperties2String(properties));
    message.setBornHost(new InetSocketAddress("127.0.0.1", 1));
    message.setStoreHost(message.getBornHost());
    PutMessageResult result = store.putMessage(message);
    await(() -> store.getMaxPhyOffset() == store.getCommitLog().getMappedFileQueue().getMaxWrotePosition());
    return result;
  }

  long entries(String topic) {
    return store.findConsumeQueue(topic, 0).getMaxOffsetInQueue();
  }

  static void await(BooleanSupplier condition) throws InterruptedException {
    for (int polls = 0; !condition.getAsBoolean(); polls++) {
      if (polls == 3000) throw new IllegalStateException("timed out");
      Thread.sleep(10);
    }
  }
}
