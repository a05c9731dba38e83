package switchlab.kernel;

import static switchlab.kernel.Scheduler.FOREVER;
import static switchlab.kernel.Scheduler.MICROSECOND;
import static switchlab.kernel.Scheduler.MILLISECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import jdk.internal.vm.Continuation;
import jdk.internal.vm.ContinuationScope;

/** A simulated thread. It runs without using simulated time until it waits. */
final class Fiber extends Continuation {
  private static final ContinuationScope SCOPE = new ContinuationScope("simulation");

  /** A thread resumes up to this late, which is how a seed decides the order of threads. */
  private static final long JITTER = 100 * MICROSECOND;

  private static final long LONGEST_POLL = 200 * MILLISECOND;
  private static final int POLLS_SKIPPED = 30;

  final Thread thread;
  final SimulatedProcess process;

  /** The random numbers of the thread's own code. */
  final SplittableRandom random;

  final List<Fiber> joiners = new ArrayList<>(0);
  boolean hasPermit;
  boolean isParked;

  /** The length of the last pause in a busy loop. 0 if the thread has waited since. */
  long busyPause;

  /**
   * Such a thread, like the dispatcher of 5.3.3, also counts as polling when it takes a monitor.
   */
  boolean spinsWithoutClock;

  private final SplittableRandom jitter;
  private final Runnable resumption = this::resume;
  private Scheduler.Event pending;
  private boolean isWaiting;
  private long idleSince = Scheduler.now();

  Fiber(Thread thread, SimulatedProcess process, SplittableRandom random) {
    super(SCOPE, () -> process.runThread(thread));
    this.thread = thread;
    this.process = process;
    this.random = random;
    this.jitter = random.split();
  }

  /** Null unless the thread is simulated and alive. */
  static Fiber of(Thread thread) {
    return ThreadSwitch.attachedTo(thread) instanceof Fiber fiber && fiber.thread == thread
        ? fiber
        : null;
  }

  /** Waits until {@link #wake} or the timeout. */
  void await(long nanos) {
    isWaiting = true;
    busyPause = 0;
    if (nanos < FOREVER) resumeAfter(nanos + slack(nanos));
    Continuation.yield(SCOPE);
  }

  void delay(long nanos) {
    if (nanos < FOREVER) resumeAfter(nanos);
    Continuation.yield(SCOPE);
  }

  void wake() {
    if (!isWaiting) return;
    isWaiting = false;
    idleSince = Scheduler.now();
    resumeAfter(0);
  }

  void resumeAfter(long nanos) {
    if (pending != null) pending.cancel();
    pending = Scheduler.schedule(nanos + jitter.nextLong(JITTER), resumption);
  }

  /** Drops the thread where it stands. Not even its finally blocks run. */
  void discard() {
    if (pending != null) pending.cancel();
    isWaiting = false;
    ThreadSwitch.attach(thread, null);
  }

  /**
   * Idle threads that poll would take most of the processor time, so their timeouts expire late.
   */
  private long slack(long timeout) {
    if (timeout > LONGEST_POLL) return 0;
    long most = Math.min(timeout * POLLS_SKIPPED, LONGEST_POLL);
    return jitter.nextLong(1 + Math.min(most, Scheduler.now() - idleSince));
  }

  private void resume() {
    pending = null;
    isWaiting = false;
    if (process.defers(this)) return;
    BusyLoops.beginTurn();
    Scheduler.current = this;
    ThreadSwitch.runAs(thread, this);
    Scheduler.current = null;
    if (!isDone()) return;
    discard();
    process.forget(this);
    joiners.forEach(Fiber::wake);
  }

  @Override
  protected void onPinned(Pinned reason) {
    throw Scheduler.fail(new IllegalStateException("A thread waits below a native frame."));
  }
}
