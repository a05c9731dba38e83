package switchlab.engine;

import java.util.regex.Pattern;
import org.apache.rocketmq.logging.org.slf4j.ILoggerFactory;
import org.apache.rocketmq.logging.org.slf4j.Marker;
import org.apache.rocketmq.logging.org.slf4j.event.Level;
import org.apache.rocketmq.logging.org.slf4j.helpers.LegacyAbstractLogger;
import switchlab.kernel.Replaces;
import switchlab.kernel.Scheduler;

/** Sends each log statement to the {@link ServerLog} of the server that executes it. */
public final class ServerLogger extends LegacyAbstractLogger {
  private static final long serialVersionUID = 1;
  private static final String LOGBACK =
      "org.apache.rocketmq.logging.ch.qos.logback.classic.spi.LogbackServiceProvider";

  /** These loggers print statistics every second. */
  private static final Pattern STATISTICS =
      Pattern.compile("Stats|WaterMark|Traffic|Commercial|Account");

  private final boolean hasInfo;

  private ServerLogger(String name) {
    this.name = name;
    hasInfo = !STATISTICS.matcher(name).find();
  }

  @Replaces({
    "org.apache.rocketmq.logging.org.slf4j.LoggerFactory.getILoggerFactory",
    LOGBACK + ".getLoggerFactory"
  })
  public static ILoggerFactory factory() {
    return ServerLogger::new;
  }

  /** Logback would open its log files and start threads. */
  @Replaces(LOGBACK + ".initializeLoggerContext")
  public static void skipLogback() {}

  @Override
  protected void handleNormalizedLoggingCall(
      Level level, Marker marker, String pattern, Object[] arguments, Throwable thrown) {
    if (Scheduler.isSimulated() && !Scheduler.isAtomic())
      Machine.current().log.add(level.name(), pattern, arguments, thrown);
  }

  @Override
  protected String getFullyQualifiedCallerName() {
    return null;
  }

  @Override
  public boolean isTraceEnabled() {
    return false;
  }

  @Override
  public boolean isDebugEnabled() {
    return false;
  }

  @Override
  public boolean isInfoEnabled() {
    return hasInfo;
  }

  @Override
  public boolean isWarnEnabled() {
    return true;
  }

  @Override
  public boolean isErrorEnabled() {
    return true;
  }
}
