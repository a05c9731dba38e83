import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.client.apis.consumer.ConsumeResult;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.producer.Producer;

/** Checks that the messages of a message group are delivered in order. */
final class GrpcFifo implements Feature {
  private static final String TOPIC = "GrpcFifoTopic";
  private static final int GROUPS = 5;

  @Override
  public void run(Site site, Tally tally) throws Exception {
    site.createTopic(TOPIC, "FIFO");
    site.createGroup("CG_GRPC_FIFO", true);
    Map<String, Integer> last = new ConcurrentHashMap<>();
    Grpc.listen(site, TOPIC, "CG_GRPC_FIFO", FilterExpression.SUB_ALL, message -> {
      String key = Grpc.keyOf(message);
      int n = Integer.parseInt(key.substring(key.indexOf('-') + 1));
      String group = message.getMessageGroup().orElse("none");
      int before = last.getOrDefault(group, n - GROUPS);
      // After a failover, delivery may rewind to an earlier message, but must never skip one.
      if (n > before + GROUPS || n <= before && !site.mayFail) {
        tally.mistake(key + " came after number " + before + " of group " + group);
      }
      last.put(group, n);
      tally.delivered(key);
      return ConsumeResult.SUCCESS;
    });
    Producer producer = Grpc.producer(site, TOPIC);
    site.sendAll("fifo", tally, (n, key) -> {
      producer.send(Grpc.message(TOPIC, key).setMessageGroup("group-" + n % GROUPS).build());
      tally.expect(key);
    });
  }
}
