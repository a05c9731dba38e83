import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.apis.producer.Producer;

/** The gRPC clients. A message counts as processed only if its acknowledgement succeeds. */
final class GrpcProbes implements Probes.Starter {
  private static final Duration AWAIT = Duration.ofSeconds(5);

  @Override
  public void start(String kind, String topic) throws Exception {
    if (kind.equals("grpc-producer")) {
      produce(kind, topic);
    } else {
      consume(kind, topic);
    }
  }

  private static void produce(String kind, String topic) throws Exception {
    Producer producer = GrpcClients.PROVIDER.newProducerBuilder()
        .setClientConfiguration(GrpcClients.configuration()).setTopics(topic).build();
    Probes.keepSending(kind, key -> {
      producer.send(GrpcClients.PROVIDER.newMessageBuilder().setTopic(topic).setKeys(key)
          .setBody(key.getBytes(StandardCharsets.UTF_8)).build());
      return null;
    });
  }

  private static void consume(String kind, String topic) throws Exception {
    SimpleConsumer consumer = GrpcClients.PROVIDER.newSimpleConsumerBuilder()
        .setClientConfiguration(GrpcClients.configuration()).setConsumerGroup(Protocol.GROUP + kind)
        .setAwaitDuration(AWAIT).setSubscriptionExpressions(Map.of(topic, FilterExpression.SUB_ALL)).build();
    Probes.repeat(() -> {
      try {
        for (MessageView message : consumer.receive(1, Duration.ofMillis(Probes.INVISIBLE_MS))) {
          String key = StandardCharsets.UTF_8.decode(message.getBody()).toString();
          try {
            consumer.ack(message);
            Probes.processed(kind, key);
          } catch (Exception e) {
            Probes.failed(kind, key, e);
          }
        }
      } catch (Exception e) {
        Probes.failed(kind, "receive", e);
      }
    });
  }
}
