import java.time.LocalTime;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs one client of each given kind until it is killed. Each handles one message a second, and reports it with its kind.
 * Arguments: pairs of a kind from client-kinds.ts and its topic.
 */
public final class Probes {
  static final int INTERVAL_MS = 1_000;
  /** The shortest time that the Proxy allows. With the default, a minute, a lost acknowledgement would show too late. */
  static final int INVISIBLE_MS = 10_000;

  private static final int STARTS_MAX = 5;

  interface Starter {
    void start(String kind, String topic) throws Exception;
  }

  interface Sender {
    /** Returns the offset message id, or null if the client is not told it. Throws unless the message is acknowledged. */
    String send(String key) throws Exception;
  }

  private Probes() {}

  public static void main(String[] args) {
    try {
      for (int i = 0; i < args.length; i += 2) {
        // The gRPC client is on the class path only if the cluster has a Proxy.
        String name = args[i].startsWith("grpc") ? "GrpcProbes" : "RemotingProbes";
        start((Starter) Class.forName(name).getDeclaredConstructor().newInstance(), args[i], args[i + 1]);
      }
    } catch (Throwable e) {
      e.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
  }

  /** The first route query of a cold JVM can time out. Retries the start, as a service supervisor would. */
  private static void start(Starter starter, String kind, String topic) throws Exception {
    for (int start = 1;; start++) {
      try {
        starter.start(kind, topic);
        return;
      } catch (IllegalStateException failure) {
        if (start == STARTS_MAX) {
          throw failure;
        }
      }
    }
  }

  /** Each send has its own thread, so that one that waits for its timeout does not delay the next. */
  static void keepSending(String kind, Sender sender) {
    ExecutorService threads = Executors.newCachedThreadPool();
    AtomicInteger count = new AtomicInteger();
    repeat(() -> threads.execute(() -> {
      String key = kind + "-" + count.getAndIncrement();
      long sentMs = System.currentTimeMillis();
      try {
        String offsetMsgId = sender.send(key);
        Protocol.print("acknowledged", key, "kind", kind, "attemptNo", 1, "outcome", "SEND_OK", "sentMs", sentMs,
            "answeredMs", System.currentTimeMillis(), "offsetMsgId", offsetMsgId);
      } catch (Exception e) {
        failed(kind, key, e);
      }
    }));
  }

  static void repeat(Runnable work) {
    Executors.newSingleThreadScheduledExecutor().scheduleWithFixedDelay(work, 0, INTERVAL_MS, TimeUnit.MILLISECONDS);
  }

  static void processed(String kind, String key) {
    Protocol.print("processed", key, "kind", kind);
  }

  static void failed(String kind, String key, Exception e) {
    System.err.println(LocalTime.now() + " " + kind + " " + key + " " + e.toString().replaceAll("\\s+", " "));
    Protocol.print("failed", key, "kind", kind);
  }
}
