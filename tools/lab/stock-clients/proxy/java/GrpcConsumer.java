import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;

/** Receives and acknowledges the messages of a topic through the Proxy, until it is killed. */
public final class GrpcConsumer {
  private static final Duration AWAIT = Duration.ofSeconds(5);
  /** The shortest invisible time that the Proxy allows. A message whose response was lost is redelivered after this time. */
  private static final Duration INVISIBLE = Duration.ofSeconds(10);

  private GrpcConsumer() {}

  public static void main(String[] args) throws Exception {
    SimpleConsumer consumer = GrpcClients.started(() -> GrpcClients.PROVIDER.newSimpleConsumerBuilder()
        .setClientConfiguration(GrpcClients.configuration()).setConsumerGroup(Protocol.GROUP).setAwaitDuration(AWAIT)
        .setSubscriptionExpressions(Map.of(Protocol.TOPIC, FilterExpression.SUB_ALL)).build());
    for (;;) {
      try {
        for (MessageView message : consumer.receive(32, INVISIBLE)) {
          String key = StandardCharsets.UTF_8.decode(message.getBody()).toString();
          Protocol.print("processed", key, "readMs", System.currentTimeMillis());
          consumer.ackAsync(message);
        }
      } catch (Exception e) {
        System.err.println(System.currentTimeMillis() + " " + e);
        Thread.sleep(GrpcClients.PAUSE_AFTER_FAILURE_MS);
      }
    }
  }
}
