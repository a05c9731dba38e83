package switchlab.engine;

import static switchlab.kernel.Scheduler.MICROSECOND;
import static switchlab.kernel.Scheduler.MILLISECOND;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The ports and links of a simulation. All machines share one address, and no real socket is
 * opened.
 */
final class Network {
  private static final int FIRST_LOCAL_PORT = 32_768;
  private static final int LOCAL_PORTS = 28_000;
  private static final long RETRANSMISSION = 200 * MILLISECOND;

  /** A closed listener stays here, because rules need the machine to which a port belongs. */
  final Map<Integer, ListeningChannel> listeners = new HashMap<>();

  final List<Connection> connections = new ArrayList<>();
  final SplittableRandom random;

  private List<LinkRule> rules = List.of();
  private int dialled;

  Network(SplittableRandom random) {
    this.random = random;
  }

  static InetSocketAddress addressOf(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  int nextLocalPort() {
    return FIRST_LOCAL_PORT + dialled++ % LOCAL_PORTS;
  }

  void setRules(List<LinkRule> rules) {
    this.rules = rules;
    for (Connection end : connections) end.retransmitAfter(random.nextLong(RETRANSMISSION));
  }

  /** Breaks the matching ends without telling their peers. */
  void sever(LinkRule rule) {
    for (Connection end : connections) if (rule.matches(end)) end.sever();
  }

  boolean isStalled(Connection end) {
    for (LinkRule rule : rules) if (rule.isStalled() && rule.matches(end)) return true;
    return false;
  }

  long latencyOf(Connection end) {
    long nanos = random.nextLong(50 * MICROSECOND, 600 * MICROSECOND);
    for (LinkRule rule : rules) {
      if (rule.matches(end))
        nanos += (rule.delayMillis() + random.nextInt(rule.jitterMillis() + 1)) * MILLISECOND;
    }
    return nanos;
  }

  /** 0 if there is no limit. */
  int bytesPerSecondOf(Connection end) {
    for (LinkRule rule : rules)
      if (rule.bytesPerSecond() > 0 && rule.matches(end)) return rule.bytesPerSecond();
    return 0;
  }
}
