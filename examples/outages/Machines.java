package outages;

import java.nio.file.Path;

/** The hosts of a cluster, each with one server. Brokers are numbered from 1. */
public interface Machines {
  int NAMESRV = 5;

  static Path folder(int host) {
    return Path.of("host" + host).toAbsolutePath();
  }

  String ip(int host);

  /** Also restores the host's power. */
  void start(int host, String mainClass, Path config) throws Exception;

  boolean isRunning(int host);

  /** The signal is KILL, TERM, STOP or CONT. */
  void signal(int host, String name) throws Exception;

  /** Called a second before {@link #powerOff}, for machines that model a disk. */
  default void expectPowerLoss(int host) throws Exception {}

  /** The host falls silent, without closing its connections. */
  void powerOff(int host) throws Exception;

  /** Drops all packets between the host and the other servers. Clients still reach it. */
  void setCutOff(int host, boolean isCutOff) throws Exception;
}
