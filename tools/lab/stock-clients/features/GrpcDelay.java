import org.apache.rocketmq.client.apis.consumer.ConsumeResult;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.producer.Producer;

/** Checks that delayed messages are not delivered early. */
final class GrpcDelay implements Feature {
  private static final String TOPIC = "GrpcDelayTopic";
  private static final long DELAY_MS = 3_000;

  @Override
  public void run(Site site, Tally tally) throws Exception {
    site.createTopic(TOPIC, "DELAY");
    site.createGroup("CG_GRPC_DELAY", false);
    Grpc.listen(site, TOPIC, "CG_GRPC_DELAY", FilterExpression.SUB_ALL, message -> {
      String key = Grpc.keyOf(message);
      long earlyMs = Long.parseLong(message.getProperties().get("dueMs")) - System.currentTimeMillis();
      if (earlyMs > 0) {
        tally.mistake(key + " came " + earlyMs + " ms early");
      }
      tally.delivered(key);
      return ConsumeResult.SUCCESS;
    });
    Producer producer = Grpc.producer(site, TOPIC);
    site.sendAll("delay", tally, (n, key) -> {
      long dueMs = System.currentTimeMillis() + DELAY_MS;
      producer.send(Grpc.message(TOPIC, key).setDeliveryTimestamp(dueMs).addProperty("dueMs", String.valueOf(dueMs)).build());
      tally.expect(key);
    });
  }
}
