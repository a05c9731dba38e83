import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;

/** Sends 20 orders a second and consumes them, until it is killed. See docs/programs.md. */
public class Orders {
  private static final String NAMESRV_ADDR = System.getenv("SWITCHLAB_NAMESRV_ADDR");
  private static final String TOPIC = System.getenv("SWITCHLAB_TOPIC");

  public static void main(String[] args) throws Exception {
    System.out.println("{\"protocol\":1}");
    DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(System.getenv("SWITCHLAB_GROUP"));
    consumer.setNamesrvAddr(NAMESRV_ADDR);
    consumer.setPollNameServerInterval(1000); // the default is 30 s
    consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
    consumer.subscribe(TOPIC, "*");
    consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
      for (MessageExt message : messages) report("processed", message.getKeys());
      return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
    });
    consumer.start();

    DefaultMQProducer producer = new DefaultMQProducer("shop");
    producer.setNamesrvAddr(NAMESRV_ADDR);
    producer.setPollNameServerInterval(1000);
    producer.start();
    ExecutorService senders = Executors.newCachedThreadPool();
    for (int n = 1; ; n++) {
      String id = "order-" + n;
      senders.execute(() -> send(producer, id));
      Thread.sleep(50);
    }
  }

  private static void send(DefaultMQProducer producer, String id) {
    report("sent", id);
    try {
      Message message = new Message(TOPIC, "", id, "one book".getBytes(UTF_8));
      // FLUSH_SLAVE_TIMEOUT throws no exception, but a failover can lose such a message.
      if (producer.send(message).getSendStatus() == SendStatus.SEND_OK) report("acknowledged", id);
    } catch (Exception e) {
      System.err.println(id + " failed: " + e);
    }
  }

  private static void report(String event, String id) {
    System.out.println("{\"event\":\"" + event + "\",\"id\":\"" + id + "\"}");
  }
}
