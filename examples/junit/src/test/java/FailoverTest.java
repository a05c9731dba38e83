import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import java.util.TreeSet;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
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
    producer.start();
    Set<String> sent = new TreeSet<>();
    for (int i = 0; i < 20; i++) {
      if (i == 10) cluster.kill("master");
      String order = "order " + i;
      sendUntilStored(producer, new Message("Orders", order.getBytes(UTF_8)));
      sent.add(order);
    }
    producer.shutdown();
    assertEquals(sent, receive(sent.size()));
  }

  private static void sendUntilStored(DefaultMQProducer producer, Message message) throws InterruptedException {
    for (;;) {
      try {
        producer.send(message);
        return;
      } catch (MQClientException | MQBrokerException | RemotingException e) {
        Thread.sleep(100); // retry until a new master is elected
      }
    }
  }

  private static Set<String> receive(int count) throws MQClientException {
    DefaultLitePullConsumer consumer = new DefaultLitePullConsumer("billing");
    consumer.setNamesrvAddr(cluster.namesrvAddr());
    consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
    consumer.subscribe("Orders", "*");
    consumer.start();
    Set<String> received = new TreeSet<>();
    while (received.size() < count) {
      for (MessageExt message : consumer.poll()) received.add(new String(message.getBody(), UTF_8));
    }
    consumer.shutdown();
    return received;
  }
}
