package shop;

import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.spring.annotation.RocketMQMessageListener;
import org.apache.rocketmq.spring.core.RocketMQListener;
import org.apache.rocketmq.spring.core.RocketMQTemplate;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** An ordinary service, with no code for Switchlab. It sends each order, and a reminder that is due half an hour later. */
@SpringBootApplication
@RestController
public class Shop {
  private final RocketMQTemplate rocketmq;

  Shop(RocketMQTemplate rocketmq) {
    this.rocketmq = rocketmq;
  }

  public static void main(String[] args) {
    SpringApplication.run(Shop.class, args);
  }

  @PostMapping("/orders")
  public String order(@RequestParam String item) {
    check(rocketmq.syncSend("orders", item));
    check(rocketmq.syncSendDelayTimeSeconds("reminders", item, 1800));
    return "confirmed";
  }

  /** The client throws no exception for a status such as FLUSH_SLAVE_TIMEOUT, after which a failover can lose the message. */
  private static void check(SendResult result) {
    if (result.getSendStatus() != SendStatus.SEND_OK) throw new IllegalStateException(result.toString());
  }

  @Component
  @RocketMQMessageListener(topic = "orders", consumerGroup = "billing")
  public static class Billing implements RocketMQListener<String> {
    @Override
    public void onMessage(String item) {
      LoggerFactory.getLogger(Billing.class).info("billed {}", item);
    }
  }
}
