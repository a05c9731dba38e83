package outages;

import java.time.Clock;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;

/** Time, waits and threads. */
final class Tasks {
  interface Task {
    void run() throws Exception;
  }

  /** Unlike System.currentTimeMillis, this clock also works in a simulation. */
  static long now() {
    return Clock.systemUTC().millis();
  }

  static void say(String text) {
    System.out.println("%tT %s".formatted(now(), text));
  }

  /** Returns false at the deadline. */
  static boolean await(int seconds, Callable<Boolean> condition) throws InterruptedException {
    for (long end = now() + 1000L * seconds; now() < end; Thread.sleep(1000)) {
      try {
        if (condition.call()) return true;
      } catch (Exception notYet) {
        // A server is starting, or the group has no master.
      }
    }
    return false;
  }

  static void require(String what, Callable<Boolean> condition) throws Exception {
    if (!await(180, condition) && !condition.call())
      throw new TimeoutException("Waited in vain until " + what);
  }

  /** Runs a client's request until the program ends. */
  static void repeat(Task request) {
    new Thread(
            () -> {
              while (true) {
                try {
                  request.run();
                } catch (Exception failed) {
                  // A failure shows as a gap between two successes.
                }
              }
            })
        .start();
  }

  /** The clients' threads would keep the JVM alive. */
  static void exitAfter(Task program) {
    try {
      program.run();
      Runtime.getRuntime().halt(0);
    } catch (Throwable thrown) {
      thrown.printStackTrace();
      Runtime.getRuntime().halt(2);
    }
  }
}
