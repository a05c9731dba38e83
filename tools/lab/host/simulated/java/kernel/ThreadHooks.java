package switchlab.kernel;

import static switchlab.kernel.Scheduler.FOREVER;
import static switchlab.kernel.Scheduler.MILLISECOND;

import java.lang.ref.Cleaner;
import jdk.internal.misc.InnocuousThread;
import jdk.internal.misc.Unsafe;

/** Simulates the JDK's threads. Its locks, queues and executors run unchanged on top of these. */
public final class ThreadHooks {
  private ThreadHooks() {}

  @Replaces("java.lang.Thread.start")
  public static void start(Thread thread) {
    // A thread that all processes share would die with the process that happened to need it first.
    if (thread instanceof InnocuousThread || Scheduler.isAtomic())
      throw Scheduler.fail(new IllegalStateException("A library starts a shared thread."));
    SimulatedProcess.current().start(thread);
  }

  @Replaces("java.lang.Thread.start")
  public static void start(Thread thread, Object container) {
    start(thread);
  }

  /** The common pool would be shared by all processes. */
  @Replaces("java.util.concurrent.ForkJoinPool.execute")
  public static void execute(Object pool, Runnable task) {
    start(new Thread(task, "ForkJoinPool"));
  }

  @Replaces("java.lang.Thread.alive")
  public static boolean isAlive(Thread thread) {
    return Fiber.of(thread) != null;
  }

  @Replaces("java.lang.Thread.interrupt")
  public static void interrupt(Thread thread) {
    ThreadSwitch.markInterrupted(thread);
    Fiber fiber = Fiber.of(thread);
    if (fiber != null) fiber.wake();
  }

  @Replaces("java.lang.Thread.yield")
  public static void yieldTurn() {
    BusyLoops.spin();
  }

  @Replaces("java.lang.Thread.sleepNanos")
  public static void sleep(long nanos) throws InterruptedException {
    long end = Scheduler.now() + Math.min(nanos, FOREVER);
    checkInterrupt();
    do {
      Scheduler.current.await(end - Scheduler.now());
      checkInterrupt();
    } while (Scheduler.now() < end);
  }

  @Replaces("java.lang.Thread.join")
  public static void join(Thread thread, long millis) throws InterruptedException {
    long end = Scheduler.now() + timeoutOf(millis);
    while (isAlive(thread) && Scheduler.now() < end) {
      checkInterrupt();
      awaitEnd(thread, end - Scheduler.now());
    }
  }

  @Redirects("jdk.internal.misc.Unsafe.park")
  public static void park(Object unsafe, boolean isAbsolute, long time) {
    if (!Scheduler.isSimulated()) {
      ((Unsafe) unsafe).park(isAbsolute, time);
      return;
    }
    Fiber fiber = Scheduler.current;
    if (fiber.hasPermit || fiber.thread.isInterrupted()) {
      BusyLoops.spin();
    } else {
      long relative = time == 0 ? FOREVER : time;
      fiber.isParked = true;
      fiber.await(
          Math.max(
              0, isAbsolute ? (time - ClockHooks.currentTimeMillis()) * MILLISECOND : relative));
    }
    fiber.isParked = false;
    fiber.hasPermit = false;
  }

  @Redirects("jdk.internal.misc.Unsafe.unpark")
  public static void unpark(Object unsafe, Object thread) {
    Fiber fiber = Fiber.of((Thread) thread);
    if (fiber == null) {
      ((Unsafe) unsafe).unpark(thread);
      return;
    }
    fiber.hasPermit = true;
    if (fiber.isParked) fiber.wake();
  }

  @Redirects("java.lang.Runtime.addShutdownHook")
  public static void addShutdownHook(Runtime runtime, Thread hook) {
    SimulatedProcess.current().shutdownHooks.add(hook);
  }

  @Replaces("java.lang.Runtime.exit")
  public static void exit(Runtime runtime, int status) {
    SimulatedProcess.current().terminate(status & 0xff);
    Scheduler.delay(FOREVER);
  }

  @Replaces("java.lang.Runtime.halt")
  public static void halt(Runtime runtime, int status) {
    SimulatedProcess.current().shutdownHooks.clear();
    exit(runtime, status);
  }

  /**
   * A cleaner would keep the executors of dead processes, and stop others at unpredictable times.
   */
  @Redirects("java.lang.ref.Cleaner.register")
  public static Cleaner.Cleanable register(Cleaner cleaner, Object object, Runnable action) {
    return action::run;
  }

  /** The JDK lists all executors for thread dumps, which gets slow with equal identity hashes. */
  @Replaces("jdk.internal.vm.ThreadContainers.registerContainer")
  public static Object registerContainer() {
    return "unlisted";
  }

  /** Brokers scan empty maps with thousands of slots all the time. A small table still grows. */
  @Replaces("java.util.concurrent.ConcurrentHashMap.tableSizeFor")
  public static int initialTableSize(int capacity) {
    return Integer.highestOneBit(2 * Math.clamp(capacity, 1, 64) - 1);
  }

  static void awaitEnd(Thread thread, long nanos) {
    Fiber.of(thread).joiners.add(Scheduler.current);
    Scheduler.current.await(nanos);
  }

  static void checkInterrupt() throws InterruptedException {
    if (Thread.interrupted()) throw new InterruptedException();
  }

  /** Converts a timeout of the JDK, for which 0 means none, to nanoseconds. */
  static long timeoutOf(long millis) {
    if (millis < 0) throw new IllegalArgumentException("timeout value is negative");
    return millis == 0 || millis > FOREVER / MILLISECOND ? FOREVER : millis * MILLISECOND;
  }
}
