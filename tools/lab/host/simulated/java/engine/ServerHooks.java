package switchlab.engine;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.util.Collection;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Set;
import java.util.stream.Stream;
import switchlab.kernel.Redirects;
import switchlab.kernel.Replaces;

/** Replaces what would make the servers depend on the real machine, or make them slow. */
public final class ServerHooks {
  private static final String APACHE = "org.apache.rocketmq.";
  private static final String DLEDGER = "io.openmessaging.storage.dledger.";
  private static final Set<String> MEMORY_FUNCTIONS =
      Set.of("mlock", "mlockall", "munlock", "madvise", "mincore", "getpagesize");

  private ServerHooks() {}

  /** 5.5.1 opens a RocksDB that default settings never use. Its threads are native. */
  @Replaces({
    APACHE + "common.config.AbstractRocksDBStorage.start",
    APACHE + "common.config.AbstractRocksDBStorage.shutdown"
  })
  public static boolean skipRocksDb() {
    return true;
  }

  @Redirects("org.rocksdb.RocksDB.loadLibrary")
  public static void skipRocksDbLibrary() {}

  /** The store calls the C library only to lock memory and to give advice on paging. */
  @Redirects("com.sun.jna.Native.loadLibrary")
  public static Object skipLibc(String name, Class<?> functions) {
    return Proxy.newProxyInstance(
        functions.getClassLoader(),
        new Class<?>[] {functions},
        (_, function, _) -> {
          if (!MEMORY_FUNCTIONS.contains(function.getName()))
            FileHooks.rejectUnknown("the C function " + function.getName());
          return 0;
        });
  }

  /** It scans a jar at each start, for authorization, which is not simulated. */
  @Replaces(value = APACHE + "remoting.protocol.RequestHeaderRegistry.initialize", optional = true)
  public static void skipHeaderScan() {}

  /** It reads two days of slots at each start, only for metrics. */
  @Replaces(value = APACHE + "store.timer.TimerMessageStore.calcTimerDistribution", optional = true)
  public static void skipTimerStatistics() {}

  /** Memory is unmapped when its process exits, so that one server cannot crash the JVM of all. */
  @Replaces({APACHE + "common.UtilAll.cleanBuffer", DLEDGER + "store.file.DefaultMmapFile.clean"})
  public static void keepMapped() {}

  /** One copy has the effect of the original's loop over every byte. */
  @Replaces(APACHE + "store.timer.TimerWheel.flush")
  public static void flushTimerWheel(Object wheel)
      throws ReflectiveOperationException, IOException {
    if (!(fieldOf(wheel, "mappedByteBuffer") instanceof MappedByteBuffer file)) return;
    file.put(0, (ByteBuffer) fieldOf(wheel, "byteBuffer"), 0, file.capacity());
    FileHooks.force(file);
  }

  /** No setting of RocketMQ makes these files smaller than 160 MB. */
  @Replaces(DLEDGER + "DLedgerConfig.getMappedFileSizeForEntryIndex")
  public static int raftIndexBytes() {
    return Integer.getInteger("switchlab.raftIndexBytes", 64 * 1024);
  }

  /** A killed process would never return a pooled or direct buffer. */
  @Replaces({"io.netty.buffer.AbstractByteBufAllocator.directBuffer"})
  public static ByteBuf heapBuffer(Object allocator, int capacity, int maxCapacity) {
    return Unpooled.buffer(capacity, maxCapacity);
  }

  @Redirects({
    "java.util.Collection.parallelStream",
    "java.util.List.parallelStream",
    "java.util.Set.parallelStream"
  })
  public static Stream<?> sequentialStream(Object collection) {
    return ((Collection<?>) collection).stream();
  }

  @Redirects("java.net.NetworkInterface.getNetworkInterfaces")
  public static Enumeration<NetworkInterface> networkInterfaces() {
    return Collections.emptyEnumeration();
  }

  @Redirects("java.net.InetAddress.getLocalHost")
  public static InetAddress localHost() {
    return InetAddress.getLoopbackAddress();
  }

  /** Message ids and client ids contain the process id, which is read from this name. */
  @Redirects("java.lang.management.RuntimeMXBean.getName")
  public static String runtimeName(Object bean) {
    return "1@localhost";
  }

  /** The JVM has one set of properties, so one that a server sets would reach all others. */
  @Redirects("java.lang.System.setProperty")
  public static String setProperty(String key, String value) {
    return ServerProcess.running().properties.put(key, value);
  }

  @Redirects("java.lang.System.getProperty")
  public static String getProperty(String key, String otherwise) {
    return ServerProcess.running().properties.getOrDefault(key, System.getProperty(key, otherwise));
  }

  @Redirects("java.lang.System.getProperty")
  public static String getProperty(String key) {
    return getProperty(key, null);
  }

  static Object fieldOf(Object object, String name) throws ReflectiveOperationException {
    Field field = object.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(object);
  }
}
