package switchlab.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.logging.org.slf4j.helpers.MessageFormatter;
import switchlab.kernel.Scheduler;

/** The log of one server. */
final class ServerLog {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS").withZone(ZoneOffset.UTC);
  private static final int FRAMES = 6;

  /** A server that retries without a pause would fill the memory with one statement. */
  private static final int LINES_PER_STATEMENT = 200;

  private static final long PERIOD_MILLIS = 10_000;

  /** Lines reach the file in batches, at most this late. */
  private static final long FLUSH_DELAY = 200 * Scheduler.MILLISECOND;

  /** Paths are logged without it, because it differs between runs. */
  private static final String FOLDER = Path.of("").toAbsolutePath() + "/";

  private record Line(long atMillis, String level, String thread, String text, Throwable thrown) {}

  /** Without one, the lines are discarded. */
  Path file;

  private final List<Line> lines = new ArrayList<>();
  private final Map<String, Integer> counts = new HashMap<>();
  private long period;

  ServerLog() {
    flushPeriodically();
  }

  /** A standard stream that adds what simulated threads print to their server's log. */
  static PrintStream capturing(PrintStream others) {
    return new PrintStream(others, true, UTF_8) {
      @Override
      public void println(Object value) {
        if (value instanceof Throwable thrown && Scheduler.isSimulated()) rejectErrors(thrown);
        super.println(value);
      }

      @Override
      public void write(byte[] bytes, int from, int length) {
        String text = new String(bytes, from, length, UTF_8);
        if (!Scheduler.isSimulated()) super.write(bytes, from, length);
        else if (!text.isBlank())
          Machine.current().log.add("OUT", text.stripTrailing(), null, null);
      }
    };
  }

  void add(String level, String pattern, Object[] arguments, Throwable thrown) {
    rejectErrors(thrown);
    long now = World.current().nowMillis();
    if (period != now / PERIOD_MILLIS) counts.clear();
    period = now / PERIOD_MILLIS;
    int count = counts.merge(pattern, 1, Integer::sum);
    if (count == LINES_PER_STATEMENT) note("Repetitions of the next line are left out.");
    if (count > LINES_PER_STATEMENT) return;
    String text = MessageFormatter.basicArrayFormat(pattern, arguments);
    append(new Line(now, level, Thread.currentThread().getName(), text, thrown));
  }

  /** Adds a line of the simulator's own. */
  void note(String text) {
    append(
        new Line(
            World.current().nowMillis(),
            "SIMULATOR",
            Thread.currentThread().getName(),
            text,
            null));
  }

  private void flushPeriodically() {
    flush();
    Scheduler.after(FLUSH_DELAY, this::flushPeriodically);
  }

  private void append(Line line) {
    if (file == null) return;
    lines.add(line);
  }

  void flush() {
    if (lines.isEmpty()) return;
    StringBuilder text = new StringBuilder();
    for (Line line : lines) {
      TIME.formatTo(Instant.ofEpochMilli(line.atMillis()), text);
      text.append(" " + line.level() + " " + line.thread() + " - " + line.text() + "\n");
      for (Throwable cause = line.thrown(); cause != null; cause = cause.getCause()) {
        text.append(cause).append('\n');
        StackTraceElement[] frames = cause.getStackTrace();
        for (int i = 0; i < Math.min(FRAMES, frames.length); i++)
          text.append("\tat " + frames[i] + "\n");
      }
    }
    try {
      Files.write(file, text.toString().replace(FOLDER, "").getBytes(UTF_8), CREATE, APPEND);
    } catch (IOException thrown) {
      Scheduler.fail(thrown);
    }
    lines.clear();
  }

  /** Servers catch and log these errors, but they come from the rewriting or the shared heap. */
  private static void rejectErrors(Throwable thrown) {
    for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      if (Holds.isInjected(cause)) return;
      if (cause instanceof LinkageError || cause instanceof OutOfMemoryError) Scheduler.fail(cause);
    }
  }
}
