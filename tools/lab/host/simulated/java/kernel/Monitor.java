package switchlab.kernel;

import java.util.ArrayList;
import java.util.List;

/** Replaces {@code synchronized}, since waiting for a real monitor would block every thread. */
public final class Monitor {
  private final Object object;
  private final List<Fiber> blocked = new ArrayList<>();
  private final List<Fiber> waiting = new ArrayList<>();
  private Fiber owner;
  private int depth;

  private Monitor(Object object) {
    this.object = object;
  }

  public static void enter(Object object) {
    if (!Scheduler.isSimulated()) return;
    Fiber fiber = Scheduler.current;
    if (fiber.spinsWithoutClock) BusyLoops.notePoll();
    Monitor monitor = of(object);
    while (monitor.owner != null && monitor.owner != fiber) {
      monitor.blocked.add(fiber);
      fiber.await(Scheduler.FOREVER);
      monitor = of(object);
    }
    monitor.owner = fiber;
    monitor.depth++;
  }

  public static void exit(Object object) {
    if (!Scheduler.isSimulated()) return;
    Monitor monitor = owned(object);
    if (--monitor.depth == 0) monitor.release();
  }

  @Redirects("java.lang.Object.wait")
  public static void await(Object object) throws InterruptedException {
    await(object, 0, 0);
  }

  @Redirects("java.lang.Object.wait")
  public static void await(Object object, long millis) throws InterruptedException {
    await(object, millis, 0);
  }

  @Redirects("java.lang.Object.wait")
  public static void await(Object object, long millis, int nanos) throws InterruptedException {
    ThreadHooks.checkInterrupt();
    Fiber fiber = Scheduler.current;
    Monitor monitor = owned(object);
    int depth = monitor.depth;
    monitor.waiting.add(fiber);
    monitor.release();
    fiber.await(ThreadHooks.timeoutOf(nanos > 0 ? millis + 1 : millis));
    monitor.waiting.remove(fiber);
    enter(object);
    of(object).depth = depth;
    ThreadHooks.checkInterrupt();
  }

  @Redirects("java.lang.Object.notify")
  public static void signal(Object object) {
    List<Fiber> waiting = owned(object).waiting;
    if (!waiting.isEmpty()) waiting.removeFirst().wake();
  }

  @Redirects("java.lang.Object.notifyAll")
  public static void signalAll(Object object) {
    wakeAll(owned(object).waiting);
  }

  /** A process lists only the few monitors that are in use, the newest last. */
  private static Monitor of(Object object) {
    List<Monitor> monitors = Scheduler.current.process.monitors;
    for (int i = monitors.size() - 1; i >= 0; i--) {
      if (monitors.get(i).object == object) return monitors.get(i);
    }
    monitors.add(new Monitor(object));
    return monitors.getLast();
  }

  private static Monitor owned(Object object) {
    Monitor monitor = of(object);
    if (monitor.owner != Scheduler.current) throw new IllegalMonitorStateException();
    return monitor;
  }

  private void release() {
    if (waiting.isEmpty()) owner.process.monitors.remove(owner.process.monitors.lastIndexOf(this));
    owner = null;
    depth = 0;
    wakeAll(blocked);
  }

  private static void wakeAll(List<Fiber> fibers) {
    while (!fibers.isEmpty()) fibers.removeFirst().wake();
  }
}
