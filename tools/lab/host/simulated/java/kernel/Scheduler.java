package switchlab.kernel;

import java.util.PriorityQueue;

/**
 * Runs all simulated threads on one real thread, in the order of a clock that skips waits.
 *
 * <p>This class has no static initializer, because the JVM calls it while it boots.
 */
public final class Scheduler {
  public static final long MICROSECOND = 1_000;
  public static final long MILLISECOND = 1_000_000;

  /** Longer than any simulation, and short enough not to overflow the clock. */
  static final long FOREVER = 1L << 60;

  /** The running thread. Null between two threads. */
  static Fiber current;

  /** Most events are due at once. Their own queue stays short, and therefore fast. */
  private static PriorityQueue<Event> soon;

  private static PriorityQueue<Event> later;
  private static long now;
  private static long sequence;
  private static int atomicDepth;
  private static boolean isInterrupted;
  private static Throwable failure;

  private Scheduler() {}

  static final class Event implements Comparable<Event> {
    private final long at;
    private final long order = sequence++;
    private Runnable action;

    private Event(long at, Runnable action) {
      this.at = at;
      this.action = action;
    }

    void cancel() {
      action = null;
    }

    @Override
    public int compareTo(Event other) {
      return at != other.at ? Long.compare(at, other.at) : Long.compare(order, other.order);
    }
  }

  /** Begins a simulation at time 0. The processes of the last one must have been killed. */
  public static void reset() {
    soon = new PriorityQueue<>();
    later = new PriorityQueue<>();
    now = 0;
    sequence = 0;
  }

  /** Nanoseconds since the simulation began. */
  public static long now() {
    return now;
  }

  /** The number of events so far. Two runs that differ in anything soon differ in this. */
  public static long eventCount() {
    return sequence;
  }

  public static void after(long nanos, Runnable action) {
    schedule(nanos, action);
  }

  static Event schedule(long nanos, Runnable action) {
    Event event = new Event(now + nanos, action);
    (nanos < 50 * MILLISECOND ? soon : later).add(event);
    return event;
  }

  /** Advances the clock to {@code end}, or until {@link #interrupt} is called. */
  public static void runUntil(long end) {
    isInterrupted = false;
    while (!isInterrupted && failure == null) {
      boolean isSoon =
          later.isEmpty() || (!soon.isEmpty() && soon.peek().compareTo(later.peek()) < 0);
      PriorityQueue<Event> events = isSoon ? soon : later;
      if (events.isEmpty() || events.peek().at > end) {
        now = Math.max(now, end);
        return;
      }
      Event event = events.poll();
      now = event.at;
      if (event.action != null) event.action.run();
    }
    if (failure != null) throw new IllegalStateException(failure);
  }

  public static void interrupt() {
    isInterrupted = true;
  }

  /** Ends the simulation with an error of the simulator. A server could swallow a thrown one. */
  public static <T extends Throwable> T fail(T cause) {
    if (failure == null) failure = cause;
    return cause;
  }

  /** False on the JVM's own threads, such as the cleaner. */
  public static boolean isSimulated() {
    Fiber fiber = current;
    return fiber != null && fiber.thread == Thread.currentThread();
  }

  /**
   * Begins code that must leave no trace in the simulation, such as a class initializer, which runs
   * for only one of a JVM's seeds. It is not preempted, and gets constant times and random numbers.
   */
  public static void beginAtomic() {
    if (isSimulated()) atomicDepth++;
  }

  public static void endAtomic() {
    if (isSimulated()) atomicDepth--;
  }

  public static boolean isAtomic() {
    return atomicDepth > 0;
  }

  /** Stops the running thread for a while, whatever other threads do to it. */
  public static void delay(long nanos) {
    if (!isAtomic()) current.delay(nanos);
  }
}
