import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.MessageListener;
import org.apache.rocketmq.client.apis.consumer.PushConsumerBuilder;
import org.apache.rocketmq.client.apis.message.MessageBuilder;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.apis.producer.Producer;

/** Helpers shared by the gRPC client feature tests. */
final class Grpc {
  static final ClientServiceProvider PROVIDER = ClientServiceProvider.loadService();

  /** The client's default of 3 s is too short on a busy machine. */
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);

  private Grpc() {}

  static ClientConfiguration configuration(Site site) {
    if (site.endpoint.isEmpty()) {
      throw new IllegalStateException("there is no Proxy in front of this cluster");
    }
    return ClientConfiguration.newBuilder().setEndpoints(site.endpoint).enableSsl(false)
        .setRequestTimeout(REQUEST_TIMEOUT).build();
  }

  static Producer producer(Site site, String topic) throws Exception {
    return PROVIDER.newProducerBuilder().setClientConfiguration(configuration(site)).setTopics(topic).build();
  }

  static MessageBuilder message(String topic, String key) {
    return PROVIDER.newMessageBuilder().setTopic(topic).setKeys(key).setBody(key.getBytes(StandardCharsets.UTF_8));
  }

  static void listen(Site site, String topic, String group, FilterExpression filter, MessageListener listener)
      throws Exception {
    PushConsumerBuilder builder = PROVIDER.newPushConsumerBuilder().setClientConfiguration(configuration(site));
    builder.setConsumerGroup(group).setSubscriptionExpressions(Map.of(topic, filter)).setMessageListener(listener).build();
  }

  static String keyOf(MessageView message) {
    ByteBuffer body = message.getBody();
    byte[] bytes = new byte[body.remaining()];
    body.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
