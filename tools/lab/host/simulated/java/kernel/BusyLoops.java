package switchlab.kernel;

import static switchlab.kernel.Scheduler.MICROSECOND;
import static switchlab.kernel.Scheduler.MILLISECOND;

/** Pauses a thread that loops without waiting, which would otherwise stop the clock. */
public final class BusyLoops {
  /** Loops are numbered modulo this. Two that share a number only share their budget. */
  public static final int LOOPS = 1 << 14;

  private static final int BUDGET = 200_000;

  /** An iteration that reads the clock probably waits for it, and so costs more than 1. */
  private static final int POLLING_COST = BUDGET / 40;

  private static final long FIRST_PAUSE = 50 * MICROSECOND;
  private static final long LONGEST_PAUSE = 200 * MILLISECOND;

  private static final long[] lastTurn = new long[LOOPS];
  private static final long[] lastPolls = new long[LOOPS];
  private static final int[] spent = new int[LOOPS];
  private static long turn;
  private static long polls;

  private BusyLoops() {}

  static void beginTurn() {
    turn++;
  }

  static void notePoll() {
    polls++;
  }

  /** Counts a wait that returned at once, which covers the loops of libraries. */
  public static void spin() {
    notePoll();
    iterate(0);
  }

  /** Called at each backward jump in a server's code. */
  public static void iterate(int loop) {
    if (Scheduler.isAtomic()) return;
    boolean hasPolled = lastPolls[loop] != polls;
    spent[loop] = lastTurn[loop] != turn ? 0 : spent[loop] + (hasPolled ? POLLING_COST : 1);
    lastTurn[loop] = turn;
    lastPolls[loop] = polls;
    if (spent[loop] < BUDGET || !Scheduler.isSimulated()) return;
    Fiber fiber = Scheduler.current;
    fiber.spinsWithoutClock |= !hasPolled;
    fiber.busyPause = Math.clamp(fiber.busyPause * 5 / 4, FIRST_PAUSE, LONGEST_PAUSE);
    fiber.delay(fiber.busyPause);
  }
}
