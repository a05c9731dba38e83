import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Prints what one feature test sends and receives, as the events of judge/client-feature.ts. */
final class Tally {
  private final String feature;
  private final Set<String> expected = ConcurrentHashMap.newKeySet();
  private final Set<String> delivered = ConcurrentHashMap.newKeySet();
  private volatile int sent;

  Tally(String feature) {
    this.feature = feature;
  }

  /** Records that a message was acknowledged, and so must be delivered. */
  void expect(String key) {
    print("acknowledged", key, "");
    expected.add(key);
  }

  /** Records that a message must never be delivered, because it was rolled back, recalled or filtered out. */
  void forbid(String key) {
    print("withdrawn", key, "");
  }

  void sendFailed(String key, Exception failure) {
    print("failed", key, String.valueOf(failure));
  }

  void sentSoFar(int count) {
    sent = count;
  }

  int sent() {
    return sent;
  }

  void delivered(String key) {
    print("delivered", key, "");
    delivered.add(key);
  }

  void mistake(String text) {
    print("mistake", "", text);
  }

  /** Waits up to `deadlineMs` for all expected messages to be delivered. */
  void await(long deadlineMs) throws InterruptedException {
    long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(deadlineMs);
    while (!delivered.containsAll(expected) && System.nanoTime() < endNanos) {
      TimeUnit.MILLISECONDS.sleep(50);
    }
  }

  private void print(String event, String key, String text) {
    System.out.println(String.join("\t", feature, event, key, text.replaceAll("\\s+", " ")));
  }
}
