import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.apis.message.Message;
import org.apache.rocketmq.client.apis.producer.Producer;

/**
 * Sends messages with unique keys through the Proxy, retrying each until it is acknowledged.
 * Arguments: number of messages, messages per second.
 */
public final class GrpcProducer {
  private static final int THREADS = 8;

  private GrpcProducer() {}

  public static void main(String[] args) throws Exception {
    String topic = Protocol.TOPIC;
    Producer producer = GrpcClients.started(() -> GrpcClients.PROVIDER.newProducerBuilder()
        .setClientConfiguration(GrpcClients.configuration()).setTopics(topic).build());
    // The first send loads classes in the client and the Proxy. Waiting for it keeps the others from piling up.
    sendUntilAcknowledged(producer, topic, "grpc-0");
    ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    for (int n = 1; n < Integer.parseInt(args[0]); n++) {
      String key = "grpc-" + n;
      threads.submit(() -> sendUntilAcknowledged(producer, topic, key));
      Thread.sleep(1000 / Integer.parseInt(args[1]));
    }
    threads.shutdown();
    threads.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS); // the runner sets the deadline
    Runtime.getRuntime().halt(0); // skip the clean shutdown, which takes seconds and affects no result
  }

  private static Void sendUntilAcknowledged(Producer producer, String topic, String key) throws InterruptedException {
    Message message = GrpcClients.PROVIDER.newMessageBuilder().setTopic(topic).setKeys(key)
        .setBody(key.getBytes(StandardCharsets.UTF_8)).build();
    for (int attemptNo = 1;; attemptNo++) {
      Protocol.print("sent", key);
      long sentMs = System.currentTimeMillis();
      String failure = null;
      try {
        producer.send(message);
      } catch (Exception e) {
        failure = e.toString().replaceAll("\\s+", " ");
      }
      // The outcome of a failed send is unknown, because the Proxy may already have forwarded the message.
      Protocol.print(failure == null ? "acknowledged" : "failed", key, "attemptNo", attemptNo, "sentMs", sentMs,
          "answeredMs", System.currentTimeMillis(), "outcome", failure == null ? "SEND_OK" : "unknown", "remark", failure);
      if (failure == null) {
        return null;
      }
      Thread.sleep(GrpcClients.PAUSE_AFTER_FAILURE_MS);
    }
  }
}
