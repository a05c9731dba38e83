import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyContext;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.consumer.rebalance.AllocateMessageQueueAveragely;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.MessageExt;

/**
 * Consumes a topic from its first message in a clustering group, until it is killed.
 * Reports each delivered message with the fields of rows.ts. If the body differs from the key, it is appended to the id.
 */
public final class StockConsumer {
  private static final int STARTS_MAX = 3;

  private StockConsumer() {}

  public static void main(String[] args) throws Exception {
    for (int start = 1;; start++) {
      DefaultMQPushConsumer consumer = consumer();
      try {
        consumer.start();
        return;
      } catch (IllegalStateException failure) {
        // The first route query can time out on a busy NameServer. Retry the start, as a service supervisor would.
        if (start == STARTS_MAX) {
          throw failure;
        }
        consumer.shutdown();
      }
    }
  }

  private static DefaultMQPushConsumer consumer() throws Exception {
    DefaultMQPushConsumer consumer =
        new DefaultMQPushConsumer(Protocol.GROUP, Signing.hook(), new AllocateMessageQueueAveragely());
    consumer.setNamesrvAddr(Protocol.NAMESRV_ADDR);
    consumer.setPollNameServerInterval(Integer.getInteger("routePollMs"));
    consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
    consumer.setConsumeMessageBatchMaxSize(32);
    consumer.subscribe(Protocol.TOPIC, "*");
    consumer.registerMessageListener((MessageListenerConcurrently) StockConsumer::print);
    return consumer;
  }

  private static ConsumeConcurrentlyStatus print(List<MessageExt> messages, ConsumeConcurrentlyContext context) {
    for (MessageExt message : messages) {
      String host = message.getStoreHost().toString();
      Protocol.print("processed", keyOf(message), "brokerName", context.getMessageQueue().getBrokerName(),
          "address", host.substring(host.lastIndexOf('/') + 1), "queueId", message.getQueueId(),
          "queueOffset", message.getQueueOffset(), "physicalOffset", message.getCommitLogOffset(),
          "readMs", System.currentTimeMillis());
    }
    return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
  }

  private static String keyOf(MessageExt message) {
    String body = new String(message.getBody(), StandardCharsets.UTF_8);
    return body.equals(message.getKeys()) ? body : message.getKeys() + " with body " + body;
  }
}
