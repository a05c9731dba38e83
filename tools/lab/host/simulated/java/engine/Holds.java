package switchlab.engine;

import static switchlab.kernel.Scheduler.MILLISECOND;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import switchlab.kernel.Scheduler;

/** Stops a server's threads at failpoints, or at methods that a salt selects. */
public final class Holds {
  /** A random hold lasts 2 to the power of less than this many milliseconds. */
  private static final int DURATIONS = 11;

  private static final String TRUNCATION = "truncate-log";

  private static final String INJECTED = "failpoint ";
  private static final Order NONE = new Order(false, 0, null);

  /** What a thread does at a failpoint. {@code exception} is a class name, or null. */
  record Order(boolean holds, long delay, String exception) {}

  private final String server;
  private final Set<String> usedMethods = new HashSet<>();
  private final Map<String, Order> orders = new HashMap<>();
  private int salt;
  private int oneIn;

  Holds(String server) {
    this.server = server;
  }

  void setOrder(String failpoint, Order order) {
    if (order.equals(NONE)) orders.remove(failpoint);
    else orders.put(failpoint, order);
  }

  static boolean isInjected(Throwable thrown) {
    return String.valueOf(thrown.getMessage()).startsWith(INJECTED);
  }

  /**
   * Selects one method in {@code oneIn}, or none for 0. Each holds the next thread that enters it.
   */
  void setRandom(int salt, int oneIn) {
    this.salt = salt;
    this.oneIn = oneIn;
    usedMethods.clear();
  }

  public static void atFailpoint(String name) throws Throwable {
    Holds holds = Machine.current().holds;
    if (name.equals(TRUNCATION)) holds.announceTruncation();
    Order order = holds.orders.get(name);
    if (order == null || Scheduler.isAtomic()) return;
    holds.report(name);
    while (holds.orders.getOrDefault(name, NONE).holds()) Scheduler.delay(10 * MILLISECOND);
    if (order.delay() > 0) Scheduler.delay(order.delay());
    if (order.exception() != null)
      throw (Throwable)
          Class.forName(order.exception())
              .getConstructor(String.class)
              .newInstance(INJECTED + name);
  }

  public static void atMethod(String method) {
    Holds holds = Machine.current().holds;
    if (holds.oneIn == 0 || Scheduler.isAtomic()) return;
    int hash = ((method.hashCode() ^ holds.salt) * 0x9e3779b1) >>> 12;
    if (hash % holds.oneIn != 0 || !holds.usedMethods.add(method)) return;
    holds.report(method);
    Scheduler.delay(MILLISECOND << (hash / holds.oneIn % DURATIONS));
  }

  /** Lets the lab read what is about to be truncated. */
  private void announceTruncation() {
    World.current().emit("truncates").put("server", server);
    Machine.current().log.note("The log is truncated.");
    Scheduler.interrupt();
    Scheduler.delay(0);
  }

  private void report(String place) {
    Machine.current().log.note("Held at " + place);
    World.current().emitUrgently("held").fluentPut("server", server).put("place", place);
  }
}
