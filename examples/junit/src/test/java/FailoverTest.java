import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

class FailoverTest {
  @RegisterExtension static final RocketMqCluster cluster = new RocketMqCluster();

  @Test
  @Timeout(120)
  void everyOrderSurvivesTheLossOfTheMaster() throws Exception {
    DefaultMQProducer producer = new DefaultMQProducer("shop");
    producer.setNamesrvAddr(cluster.namesrvAddr());
    producer.setPollNameServerInterval(1000); // by default a client refreshes its routes only every 30 s
    producer.setRetryTimesWhenSendFailed(0); // this test counts its own retries
    producer.start();
    Map<String, Integer> sends = new TreeMap<>();
    for (int i = 0; i < 20; i++) {
      if (i == 10) cluster.kill("master");
      String order = "order " + i;
      sends.put(order, sendUntilAcknowledged(producer, new Message("Orders", order.getBytes(UTF_8))));
    }
    producer.shutdown();
    List<String> received = receive(sends.size());
    assertEquals(sends.keySet(), new TreeSet<>(received));
    // Only a retry can store an order again, so the service must process such an order idempotently.
    sends.forEach((order, count) -> assertTrue(Collections.frequency(received, order) <= count, order + " is duplicated"));
  }

  /** Returns the number of sends. */
  private static int sendUntilAcknowledged(DefaultMQProducer producer, Message message) throws InterruptedException {
    for (int count = 1; ; count++) {
      try {
        // FLUSH_SLAVE_TIMEOUT throws no exception, but a failover can lose such a message.
        if (producer.send(message).getSendStatus() == SendStatus.SEND_OK) return count;
      } catch (MQClientException | MQBrokerException | RemotingException e) {
        System.err.println("send failed: " + e);
      }
      Thread.sleep(100); // retry until a new master is elected
    }
  }

  /** Returns every delivery, until this many different orders have arrived and no more follow. */
  private static List<String> receive(int count) throws MQClientException {
    DefaultLitePullConsumer consumer = new DefaultLitePullConsumer("billing");
    consumer.setNamesrvAddr(cluster.namesrvAddr());
    consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
    consumer.subscribe("Orders", "*");
    consumer.start();
    List<String> received = new ArrayList<>();
    List<MessageExt> batch;
    do {
      batch = consumer.poll(1000);
      for (MessageExt message : batch) received.add(new String(message.getBody(), UTF_8));
    } while (!batch.isEmpty() || new TreeSet<>(received).size() < count);
    consumer.shutdown();
    return received;
  }
}
