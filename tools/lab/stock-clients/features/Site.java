import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;
import org.apache.rocketmq.tools.admin.DefaultMQAdminExt;

/** The cluster under test, and the send count and rate for the feature tests. */
final class Site {
  private static final long POLL_MS = 100;

  final String namesrvAddr;
  /** Address of the Proxy, or empty if there is none. */
  final String endpoint;
  final int messages;
  final int perSecond;
  /** True if a failover may happen during the run. */
  final boolean mayFail;
  private final DefaultMQAdminExt admin = new DefaultMQAdminExt(Signing.hook());

  Site(String namesrvAddr, String endpoint, int messages, int perSecond, boolean mayFail) throws Exception {
    this.namesrvAddr = namesrvAddr;
    this.endpoint = endpoint;
    this.messages = messages;
    this.perSecond = perSecond;
    this.mayFail = mayFail;
    admin.setNamesrvAddr(namesrvAddr);
    admin.setInstanceName("admin");
    admin.start();
  }

  interface OnBroker {
    void run(DefaultMQAdminExt admin, String address) throws Exception;
  }

  /** @param type the topic's `message.type` attribute, which the Proxy requires; null for remoting clients */
  void createTopic(String topic, String type) throws Exception {
    TopicConfig config = new TopicConfig(topic, 4, 4, 6);
    if (type != null) {
      config.setAttributes(Map.of("+message.type", type));
    }
    onMasters((admin, address) -> admin.createAndUpdateTopicConfig(address, config));
    if (mayFail) {
      // Wait until every replica has the topic, since any of them may become master.
      onAll((admin, address) -> until(() -> admin.examineTopicConfig(address, topic) != null));
    }
  }

  void createGroup(String group, boolean orderly) throws Exception {
    SubscriptionGroupConfig config = new SubscriptionGroupConfig();
    config.setGroupName(group);
    config.setConsumeMessageOrderly(orderly);
    onMasters((admin, address) -> admin.createAndUpdateSubscriptionGroupConfig(address, config));
  }

  void onMasters(OnBroker work) throws Exception {
    for (var broker : admin.examineBrokerClusterInfo().getBrokerAddrTable().values()) {
      work.run(admin, broker.getBrokerAddrs().get(0L));
    }
  }

  private void onAll(OnBroker work) throws Exception {
    for (var broker : admin.examineBrokerClusterInfo().getBrokerAddrTable().values()) {
      for (String address : broker.getBrokerAddrs().values()) {
        work.run(admin, address);
      }
    }
  }

  interface Send {
    void run(int n, String key) throws Exception;
  }

  /** Sends at a constant rate, and retries each message until it is acknowledged. Keys start with the feature's name. */
  void sendAll(String feature, Tally tally, Send send) throws Exception {
    long startNanos = System.nanoTime();
    for (int n = 0; n < messages; n++) {
      TimeUnit.NANOSECONDS.sleep(startNanos + n * TimeUnit.SECONDS.toNanos(1) / perSecond - System.nanoTime());
      String key = feature + "-" + n;
      int number = n;
      persist(tally, key, () -> send.run(number, key));
      tally.sentSoFar(n + 1);
    }
  }

  interface Work {
    void run() throws Exception;
  }

  /** Retries `work` for up to 5 s, or 60 s if a failover is expected. */
  void persist(Tally tally, String key, Work work) throws Exception {
    long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(mayFail ? 60 : 5);
    for (;;) {
      try {
        work.run();
        return;
      } catch (InterruptedException e) {
        throw e;
      } catch (Exception e) {
        if (System.nanoTime() > endNanos) {
          throw e;
        }
        tally.sendFailed(key, e);
        TimeUnit.MILLISECONDS.sleep(POLL_MS);
      }
    }
  }

  private static void until(Callable<Boolean> condition) throws Exception {
    long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    for (;;) {
      try {
        if (condition.call()) {
          return;
        }
      } catch (Exception e) {
        if (System.nanoTime() > endNanos) {
          throw e;
        }
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MS);
    }
  }
}
