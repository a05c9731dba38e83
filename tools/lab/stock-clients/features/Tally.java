import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Records the messages that one feature test sent and received, by key. */
final class Tally {
  private static final int SHOWN_MAX = 5;

  private final Set<String> expected = ConcurrentHashMap.newKeySet();
  private final Set<String> forbidden = ConcurrentHashMap.newKeySet();
  private final Set<String> repeatable = ConcurrentHashMap.newKeySet();
  private final Map<String, Integer> delivered = new ConcurrentHashMap<>();
  private final Queue<String> mistakes = new ConcurrentLinkedQueue<>();
  private final AtomicInteger failedSends = new AtomicInteger();
  private volatile int sent;
  private volatile String lastFailure;

  /** Records that a message was acknowledged, and so must be delivered. */
  void expect(String key) {
    expected.add(key);
  }

  /** Records that a message must never be delivered, because it was rolled back, recalled or filtered out. */
  void forbid(String key) {
    forbidden.add(key);
  }

  /** Records a failed send. The message may have been stored anyway, so its retry may cause a duplicate. */
  void sendFailed(String key, Exception failure) {
    repeatable.add(key);
    failedSends.incrementAndGet();
    lastFailure = String.valueOf(failure).replaceAll("\\s+", " ");
  }

  void sentSoFar(int count) {
    sent = count;
  }

  int sent() {
    return sent;
  }

  /** Records a delivery, and returns the number of earlier deliveries of the same key. */
  int delivered(String key) {
    return delivered.merge(key, 1, Integer::sum) - 1;
  }

  void mistake(String text) {
    mistakes.add(text);
  }

  /** Waits up to `deadlineMs` for all expected messages to be delivered. */
  void await(long deadlineMs) throws InterruptedException {
    long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(deadlineMs);
    while (!delivered.keySet().containsAll(expected) && System.nanoTime() < endNanos) {
      TimeUnit.MILLISECONDS.sleep(50);
    }
  }

  /** Prints the result. @param mayRepeat whether duplicates are allowed, as after a failover */
  boolean report(String feature, boolean mayRepeat) {
    Set<String> missing = new TreeSet<>(expected);
    missing.removeAll(delivered.keySet());
    Set<String> unwanted = new TreeSet<>(forbidden);
    unwanted.retainAll(delivered.keySet());
    Set<String> twice = new TreeSet<>();
    delivered.forEach((key, times) -> {
      if (times > 1 && !repeatable.contains(key)) {
        twice.add(key);
      }
    });
    boolean passed = missing.isEmpty() && unwanted.isEmpty() && mistakes.isEmpty() && (mayRepeat || twice.isEmpty());
    StringBuilder line = new StringBuilder(feature).append(passed ? ": works. " : ": FAILS. ");
    line.append(expected.size()).append(" messages to come, ").append(missing.size()).append(" missing, ")
        .append(twice.size()).append(" twice; ").append(forbidden.size()).append(" not to come, ")
        .append(unwanted.size()).append(" came");
    System.out.println(line);
    show("missing", missing);
    show("twice", twice);
    show("came, and should not have", unwanted);
    mistakes.stream().limit(SHOWN_MAX).forEach(text -> System.out.println("  " + text));
    if (failedSends.get() > 0) {
      System.out.println("  " + failedSends + " sends failed and were tried again, the last with " + lastFailure);
    }
    return passed;
  }

  private static void show(String what, Set<String> keys) {
    if (!keys.isEmpty()) {
      String shown = String.join(" ", keys.stream().limit(SHOWN_MAX).toArray(String[]::new));
      System.out.println("  " + what + ": " + shown + (keys.size() > SHOWN_MAX ? " …" : ""));
    }
  }
}
