import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.common.message.Message;

/** Checks that timer messages are delivered on time. One in ten is recalled, and must never be delivered. */
final class TimerMessages implements Feature {
  private static final String TOPIC = "TimerTopic";
  /** Delay of the messages to recall: long enough for the recall to succeed despite a failover. */
  private static final long RECALLED_AFTER_MS = 20_000;
  private static final long LATE_MS = 10_000;

  @Override
  public void run(Site site, Tally tally) throws Exception {
    site.createTopic(TOPIC, null);
    DefaultMQPushConsumer consumer = Remoting.consumer(site, "CG_TIMER");
    consumer.subscribe(TOPIC, "*");
    Remoting.listen(consumer, (key, message) -> {
      long lateMs = System.currentTimeMillis() - Long.parseLong(message.getUserProperty("dueMs"));
      if (lateMs < 0) {
        tally.mistake(key + " came " + -lateMs + " ms early");
      }
      if (lateMs > LATE_MS && !site.mayFail) {
        tally.mistake(key + " came " + lateMs + " ms late");
      }
      tally.delivered(key);
      return true;
    });
    DefaultMQProducer producer = Remoting.started(new DefaultMQProducer("PG_TIMER", Signing.hook()), site, "timer");
    site.sendAll("timer", tally, (n, key) -> {
      boolean isRecalled = n % 10 == 9;
      SendResult sent = Remoting.stored(producer.send(timerMessage(key, n, isRecalled ? RECALLED_AFTER_MS : 2_000 + n % 3 * 1_000)));
      if (!isRecalled) {
        tally.expect(key);
        return;
      }
      site.persist(tally, key, () -> producer.recallMessage(TOPIC, sent.getRecallHandle()));
      tally.forbid(key);
    });
    // Wait until the recalled messages would have been due.
    Thread.sleep(RECALLED_AFTER_MS + 2_000);
  }

  /** Builds a timer message, using one of the client's three ways to set the delivery time. */
  private static Message timerMessage(String key, int n, long delayMs) {
    Message message = Remoting.message(TOPIC, key);
    long dueMs = System.currentTimeMillis() + delayMs;
    message.putUserProperty("dueMs", String.valueOf(dueMs));
    if (n % 3 == 0) {
      message.setDelayTimeSec(delayMs / 1_000);
    } else if (n % 3 == 1) {
      message.setDelayTimeMs(delayMs);
    } else {
      message.setDeliverTimeMs(dueMs);
    }
    return message;
  }
}
