import org.apache.rocketmq.client.apis.consumer.ConsumeResult;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.FilterExpressionType;
import org.apache.rocketmq.client.apis.producer.Producer;

/** Tests a push consumer with an SQL92 filter. It rejects one message in ten once, and expects redelivery. */
final class GrpcPush implements Feature {
  private static final String TOPIC = "GrpcPushTopic";

  @Override
  public void run(Site site, Tally tally) throws Exception {
    site.createTopic(TOPIC, "NORMAL");
    site.createGroup("CG_GRPC_PUSH", false);
    FilterExpression filter = new FilterExpression(SqlSubscription.EXPRESSION, FilterExpressionType.SQL92);
    Grpc.listen(site, TOPIC, "CG_GRPC_PUSH", filter, message -> {
      String key = Grpc.keyOf(message);
      if (key.endsWith("9") && message.getDeliveryAttempt() == 1) {
        return ConsumeResult.FAILURE;
      }
      tally.delivered(key);
      return ConsumeResult.SUCCESS;
    });
    Producer producer = Grpc.producer(site, TOPIC);
    site.sendAll("push", tally, (n, key) -> {
      producer.send(Grpc.message(TOPIC, key).addProperty("amount", String.valueOf(SqlSubscription.amount(n)))
          .addProperty("color", SqlSubscription.color(n)).build());
      SqlSubscription.judge(n, key, tally);
    });
  }
}
