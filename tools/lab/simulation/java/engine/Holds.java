package switchlab.engine;

import static switchlab.kernel.Scheduler.MILLISECOND;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import switchlab.kernel.Scheduler;

/** Stops a server's threads at failpoints, or at methods that a salt selects. */
public final class Holds {
  /** A random hold lasts 2 to the power of less than this many milliseconds. */
  private static final int DURATIONS = 11;

  private static final String TRUNCATION = "truncate-log";

  private final String server;
  private final Set<String> usedMethods = new HashSet<>();
  private List<String> failpoints = List.of();
  private int salt;
  private int oneIn;

  Holds(String server) {
    this.server = server;
  }

  /** Threads wait at these failpoints until they are no longer listed. */
  void setFailpoints(List<String> names) {
    failpoints = names;
  }

  /**
   * Selects one method in {@code oneIn}, or none for 0. Each holds the next thread that enters it.
   */
  void setRandom(int salt, int oneIn) {
    this.salt = salt;
    this.oneIn = oneIn;
    usedMethods.clear();
  }

  public static void atFailpoint(String name) {
    Holds holds = Machine.current().holds;
    if (name.equals(TRUNCATION)) holds.announceTruncation();
    if (!holds.failpoints.contains(name) || Scheduler.isAtomic()) return;
    holds.report(name);
    while (holds.failpoints.contains(name)) Scheduler.delay(10 * MILLISECOND);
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
