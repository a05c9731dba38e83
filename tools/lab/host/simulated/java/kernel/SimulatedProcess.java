package switchlab.kernel;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/** What an operating system keeps apart: threads, monitors and static fields. */
public abstract class SimulatedProcess {
  final List<Monitor> monitors = new ArrayList<>();
  final List<Thread> shutdownHooks = new ArrayList<>();

  private final List<Fiber> fibers = new ArrayList<>();
  private final List<Fiber> deferred = new ArrayList<>();
  private final SplittableRandom random;
  private Object[] statics = {};
  private boolean isPaused;
  private boolean isExiting;
  private boolean isDead;

  protected SimulatedProcess(SplittableRandom random) {
    this.random = random;
  }

  /** The process of the running thread. */
  public static SimulatedProcess current() {
    return Scheduler.current.process;
  }

  /**
   * The object with the running process's static fields of a class. Null before their first use.
   */
  public static Object statics(int classNumber) {
    Object[] own = current().statics;
    return classNumber < own.length ? own[classNumber] : null;
  }

  public static void setStatics(Object fields, int classNumber) {
    SimulatedProcess process = current();
    if (classNumber >= process.statics.length)
      process.statics = Arrays.copyOf(process.statics, classNumber + 1);
    process.statics[classNumber] = fields;
  }

  /** The wall clock of this process at time 0, in milliseconds. */
  protected abstract long epochMillis();

  protected abstract void onUncaught(Throwable thrown);

  protected abstract void onExit(int status);

  public final void start(Thread thread) {
    Fiber fiber = new Fiber(thread, this, random.split());
    ThreadSwitch.attach(thread, fiber);
    fibers.add(fiber);
    fiber.resumeAfter(0);
  }

  /** Like SIGSTOP and SIGCONT. */
  public final void setPaused(boolean paused) {
    isPaused = paused;
    for (Fiber fiber : deferred) fiber.resumeAfter(0);
    deferred.clear();
  }

  /** Like SIGTERM: runs the shutdown hooks while the other threads continue, and then exits. */
  public final void terminate(int status) {
    if (isExiting || isDead) return;
    isExiting = true;
    Runnable shutdown =
        () -> {
          List<Thread> hooks = List.copyOf(shutdownHooks);
          hooks.forEach(this::start);
          for (Thread hook : hooks)
            while (hook.isAlive()) ThreadHooks.awaitEnd(hook, Scheduler.FOREVER);
          Scheduler.after(0, () -> kill(status));
        };
    start(new Thread(shutdown, "shutdown"));
  }

  /** Like SIGKILL. No thread may be running. */
  public final void kill(int status) {
    if (isDead) return;
    isDead = true;
    fibers.forEach(Fiber::discard);
    for (List<?> list : List.of(fibers, deferred, monitors, shutdownHooks)) list.clear();
    statics = null;
    onExit(status);
  }

  final void runThread(Thread thread) {
    try {
      thread.run();
    } catch (Throwable thrown) {
      onUncaught(thrown);
    }
  }

  final boolean defers(Fiber fiber) {
    return isPaused && deferred.add(fiber);
  }

  final void forget(Fiber fiber) {
    fibers.remove(fiber);
  }
}
