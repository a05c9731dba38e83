package switchlab.kernel;

import java.time.Instant;
import java.util.UUID;

/** Derives the JDK's clocks and random numbers from the simulation. */
public final class ClockHooks {
  private ClockHooks() {}

  @Redirects("java.lang.System.nanoTime")
  public static long nanoTime() {
    if (!Scheduler.isSimulated()) return System.nanoTime();
    if (Scheduler.isAtomic()) return 0;
    BusyLoops.notePoll();
    return Scheduler.now();
  }

  @Redirects("java.lang.System.currentTimeMillis")
  public static long currentTimeMillis() {
    if (!Scheduler.isSimulated()) return System.currentTimeMillis();
    return SimulatedProcess.current().epochMillis() + nanoTime() / Scheduler.MILLISECOND;
  }

  @Replaces("java.time.Clock.currentInstant")
  public static Instant currentInstant() {
    return Instant.ofEpochMilli(currentTimeMillis());
  }

  @Replaces("java.util.concurrent.ThreadLocalRandom.nextSeed")
  public static long nextLong() {
    return Scheduler.isAtomic() ? 1 : Scheduler.current.random.nextLong();
  }

  @Replaces("java.util.Random.next")
  public static int nextBits(Object generator, int bits) {
    return (int) (nextLong() >>> (Long.SIZE - bits));
  }

  @Replaces("java.util.UUID.randomUUID")
  public static UUID randomUuid() {
    return new UUID(nextLong(), nextLong());
  }
}
