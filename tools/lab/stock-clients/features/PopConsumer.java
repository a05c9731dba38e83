import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.message.MessageRequestMode;

/** Tests a push consumer in POP mode, with broker-side assignment. It rejects one message in ten once, and expects redelivery. */
final class PopConsumer implements Feature {
  private static final String TOPIC = "PopTopic";
  private static final String GROUP = "CG_POP";
  private static final long INVISIBLE_MS = 10_000;

  @Override
  public void run(Site site, Tally tally) throws Exception {
    site.createTopic(TOPIC, null);
    site.createGroup(GROUP, false);
    site.onMasters((admin, address) -> admin.setMessageRequestMode(address, TOPIC, GROUP, MessageRequestMode.POP, 0, 5_000));
    DefaultMQPushConsumer consumer = Remoting.consumer(site, GROUP);
    consumer.setClientRebalance(false);
    consumer.setPopInvisibleTime(INVISIBLE_MS);
    consumer.subscribe(TOPIC, "*");
    Remoting.listen(consumer, (key, message) -> {
      boolean isRefused = message.getReconsumeTimes() == 0 && key.endsWith("9");
      if (!isRefused) {
        tally.delivered(key);
      }
      return !isRefused;
    });
    DefaultMQProducer producer = Remoting.started(new DefaultMQProducer("PG_POP", Signing.hook()), site, "pop");
    site.sendAll("pop", tally, (n, key) -> {
      Remoting.stored(producer.send(Remoting.message(TOPIC, key)));
      tally.expect(key);
    });
  }
}
