import java.nio.charset.StandardCharsets;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;

/** Helpers shared by the remoting client feature tests. */
final class Remoting {
  static final int ROUTE_POLL_MS = 1_000;

  private Remoting() {}

  interface OnMessage {
    /** @return true if the message was consumed, false to have it redelivered */
    boolean accept(String key, MessageExt message) throws Exception;
  }

  static <P extends DefaultMQProducer> P started(P producer, Site site, String name) throws Exception {
    producer.setNamesrvAddr(site.namesrvAddr);
    producer.setInstanceName(name);
    producer.setPollNameServerInterval(ROUTE_POLL_MS);
    producer.start();
    return producer;
  }

  /** Creates a consumer that starts at the first offset. The caller adds the listener and the subscription. */
  static DefaultMQPushConsumer consumer(Site site, String group) {
    DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(group, Signing.hook());
    consumer.setNamesrvAddr(site.namesrvAddr);
    consumer.setInstanceName(group);
    consumer.setPollNameServerInterval(ROUTE_POLL_MS);
    consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
    return consumer;
  }

  static void listen(DefaultMQPushConsumer consumer, OnMessage work) throws Exception {
    consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
      try {
        for (MessageExt message : messages) {
          if (!work.accept(new String(message.getBody(), StandardCharsets.UTF_8), message)) {
            return ConsumeConcurrentlyStatus.RECONSUME_LATER;
          }
        }
        return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
      } catch (Exception e) {
        return ConsumeConcurrentlyStatus.RECONSUME_LATER;
      }
    });
    consumer.start();
  }

  static Message message(String topic, String key) {
    return new Message(topic, "", key, key.getBytes(StandardCharsets.UTF_8));
  }

  /** Throws unless the send status is SEND_OK. */
  static SendResult stored(SendResult result) {
    if (result.getSendStatus() != SendStatus.SEND_OK) {
      throw new IllegalStateException("the send ended with " + result.getSendStatus());
    }
    return result;
  }
}
