import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.apis.producer.Producer;

/** Tests receive and ack with a simple consumer. It leaves one message in ten unacknowledged once, and expects redelivery. */
final class GrpcSimple implements Feature {
  private static final String TOPIC = "GrpcSimpleTopic";
  private static final Duration AWAIT = Duration.ofSeconds(5);
  private static final Duration INVISIBLE = Duration.ofSeconds(10);

  @Override
  public void run(Site site, Tally tally) throws Exception {
    site.createTopic(TOPIC, "NORMAL");
    site.createGroup("CG_GRPC_SIMPLE", false);
    SimpleConsumer consumer = Grpc.PROVIDER.newSimpleConsumerBuilder().setClientConfiguration(Grpc.configuration(site))
        .setConsumerGroup("CG_GRPC_SIMPLE").setAwaitDuration(AWAIT)
        .setSubscriptionExpressions(Map.of(TOPIC, FilterExpression.SUB_ALL)).build();
    Thread receiver = new Thread(() -> receive(consumer, site, tally));
    receiver.setDaemon(true);
    receiver.start();
    Producer producer = Grpc.producer(site, TOPIC);
    site.sendAll("simple", tally, (n, key) -> {
      producer.send(Grpc.message(TOPIC, key).build());
      tally.expect(key);
    });
  }

  private static void receive(SimpleConsumer consumer, Site site, Tally tally) {
    String last = "";
    // An acknowledgement that fails can still take effect, so its message counts as soon as a later acknowledgement succeeds.
    List<String> unconfirmed = new ArrayList<>();
    for (;;) {
      try {
        for (MessageView message : consumer.receive(16, INVISIBLE)) {
          String key = Grpc.keyOf(message);
          if (key.endsWith("9") && message.getDeliveryAttempt() == 1) {
            continue;
          }
          unconfirmed.add(key);
          consumer.ack(message);
          unconfirmed.forEach(tally::delivered);
          unconfirmed.clear();
        }
      } catch (Exception e) {
        String text = String.valueOf(e).replaceAll("\\s+", " ");
        if (!site.mayFail && !text.equals(last)) {
          tally.mistake("receive: " + text);
        }
        last = text;
      }
    }
  }
}
