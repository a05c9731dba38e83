import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.MessageSelector;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.message.Message;

/** Checks that a push consumer receives exactly the messages that match its SQL92 filter. */
final class SqlSubscription implements Feature {
  static final String EXPRESSION = "(amount BETWEEN 3 AND 6 OR amount > 8) AND color IN ('red', 'blue') AND note IS NULL";
  private static final String TOPIC = "SqlTopic";
  private static final String[] COLORS = {"red", "green", "blue"};

  @Override
  public void run(Site site, Tally tally) throws Exception {
    site.createTopic(TOPIC, null);
    DefaultMQPushConsumer consumer = Remoting.consumer(site, "CG_SQL");
    consumer.subscribe(TOPIC, MessageSelector.bySql(EXPRESSION));
    Remoting.listen(consumer, (key, message) -> {
      tally.delivered(key);
      return true;
    });
    DefaultMQProducer producer = Remoting.started(new DefaultMQProducer("PG_SQL", Signing.hook()), site, "sql");
    site.sendAll("sql", tally, (n, key) -> {
      Message message = Remoting.message(TOPIC, key);
      message.putUserProperty("amount", String.valueOf(amount(n)));
      message.putUserProperty("color", color(n));
      Remoting.stored(producer.send(message));
      judge(n, key, tally);
    });
  }

  static int amount(int n) {
    return n % 10;
  }

  static String color(int n) {
    return COLORS[n % COLORS.length];
  }

  /** Evaluates `EXPRESSION` in Java, and records whether message `n` must be delivered. */
  static void judge(int n, String key, Tally tally) {
    boolean isAsked = amount(n) >= 3 && amount(n) <= 6 || amount(n) > 8;
    if (isAsked && !color(n).equals("green")) {
      tally.expect(key);
    } else {
      tally.forbid(key);
    }
  }
}
