import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.client.consumer.rebalance.AllocateMessageQueueAveragely;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;

/** The remoting clients, with their default timeouts. Each has its own instance, so that none refreshes the routes of another. */
final class RemotingProbes implements Probes.Starter {
  @Override
  public void start(String kind, String topic) throws Exception {
    if (kind.equals("producer")) {
      produce(kind, topic);
    } else {
      consume(kind, topic);
    }
  }

  private static void produce(String kind, String topic) throws Exception {
    DefaultMQProducer producer = new DefaultMQProducer(Protocol.GROUP + kind, Signing.hook());
    producer.setNamesrvAddr(Protocol.NAMESRV_ADDR);
    producer.setInstanceName(kind);
    producer.start();
    Probes.keepSending(kind, key -> {
      SendResult result = producer.send(new Message(topic, "", key, key.getBytes(StandardCharsets.UTF_8)));
      if (result.getSendStatus() != SendStatus.SEND_OK) {
        throw new Exception("the send ended with " + result.getSendStatus());
      }
      return result.getOffsetMsgId();
    });
  }

  private static void consume(String kind, String topic) throws Exception {
    DefaultMQPushConsumer consumer =
        new DefaultMQPushConsumer(Protocol.GROUP + kind, Signing.hook(), new AllocateMessageQueueAveragely());
    consumer.setNamesrvAddr(kind.equals("proxied") ? System.getProperty("proxyAddr") : Protocol.NAMESRV_ADDR);
    consumer.setInstanceName(kind);
    consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
    consumer.subscribe(topic, "*");
    if (!kind.equals("timer")) {
      // A consumer that had fetched the backlog in advance would seem to work without a broker.
      consumer.setPullBatchSize(1);
      consumer.setPullInterval(Probes.INTERVAL_MS);
    }
    if (kind.equals("pop")) {
      // The client of 4.9 lacks these methods.
      consumer.getClass().getMethod("setClientRebalance", boolean.class).invoke(consumer, false);
      consumer.getClass().getMethod("setPopBatchNums", int.class).invoke(consumer, 1);
      consumer.getClass().getMethod("setPopInvisibleTime", long.class).invoke(consumer, Probes.INVISIBLE_MS);
    }
    if (kind.equals("ordered")) {
      consumer.registerMessageListener(
          (MessageListenerOrderly) (messages, context) -> report(kind, messages, ConsumeOrderlyStatus.SUCCESS));
    } else {
      consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) ->
          report(kind, messages, ConsumeConcurrentlyStatus.CONSUME_SUCCESS));
    }
    try {
      consumer.start();
    } catch (IllegalStateException failure) {
      consumer.shutdown();
      throw failure;
    }
  }

  private static <T> T report(String kind, List<MessageExt> messages, T status) {
    messages.forEach(message -> Probes.processed(kind, new String(message.getBody(), StandardCharsets.UTF_8)));
    return status;
  }
}
