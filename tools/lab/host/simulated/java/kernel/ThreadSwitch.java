package java.lang;

import jdk.internal.vm.Continuation;
import jdk.internal.vm.annotation.ChangesCurrentThread;

/** Gives the simulator the methods of {@link Thread} that only this package may call. */
@SuppressWarnings("exports") // Only the kernel calls it, from the same module.
public final class ThreadSwitch {
  private ThreadSwitch() {}

  /** Runs a continuation until it yields. Its code sees {@code thread} as the current thread. */
  @ChangesCurrentThread
  public static void runAs(Thread thread, Continuation continuation) {
    Thread carrier = Thread.currentCarrierThread();
    carrier.setCurrentThread(thread);
    try {
      continuation.run();
    } finally {
      carrier.setCurrentThread(carrier);
    }
  }

  /** The JVM never starts a simulated thread, so the thread's field for a continuation is free. */
  public static void attach(Thread thread, Continuation continuation) {
    thread.setContinuation(continuation);
  }

  public static Continuation attachedTo(Thread thread) {
    return thread.getContinuation();
  }

  public static void markInterrupted(Thread thread) {
    thread.interrupted = true;
  }
}
