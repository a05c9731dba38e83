import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.client.common.ClientErrorCode;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.common.message.Message;

/**
 * Sends messages with unique keys at a constant rate, retrying each until it is acknowledged. The body equals the key. Reports each
 * call of send with the fields of rows.ts.
 * Arguments: number of messages, messages per second.
 */
public final class StockProducer {
  private static final int THREADS = 32;
  private static final int PAUSE_AFTER_FAILURE_MS = 50;

  private final DefaultMQProducer producer = new DefaultMQProducer("PG_STOCK", Signing.hook());
  private final AtomicInteger taken = new AtomicInteger();
  private final int count;
  private final long nanosPerMessage;

  private StockProducer(int count, int perSecond) {
    producer.setNamesrvAddr(Protocol.NAMESRV_ADDR);
    producer.setPollNameServerInterval(Integer.getInteger("routePollMs"));
    this.count = count;
    this.nanosPerMessage = TimeUnit.SECONDS.toNanos(1) / perSecond;
  }

  public static void main(String[] args) throws Exception {
    new StockProducer(Integer.parseInt(args[0]), Integer.parseInt(args[1])).run();
  }

  private void run() throws Exception {
    producer.start();
    askForRoute();
    long startNanos = System.nanoTime();
    ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    for (int i = 0; i < THREADS; i++) {
      threads.execute(() -> sendShare(startNanos));
    }
    threads.shutdown();
    threads.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS); // the runner sets the deadline
    System.exit(0); // skip the clean shutdown, which takes seconds and affects no result
  }

  /** Warms up the route lookup. On a busy machine, loading its classes can take a cold JVM longer than the send timeout. */
  private void askForRoute() {
    try {
      producer.fetchPublishMessageQueues(Protocol.TOPIC);
    } catch (MQClientException e) {
      // The topic has no route yet. The sends will report that.
    }
  }

  private void sendShare(long startNanos) {
    try {
      for (int n = taken.getAndIncrement(); n < count; n = taken.getAndIncrement()) {
        TimeUnit.NANOSECONDS.sleep(startNanos + n * nanosPerMessage - System.nanoTime());
        String key = "stock-" + n;
        for (int attemptNo = 1; !send(key, attemptNo); attemptNo++) {
          TimeUnit.MILLISECONDS.sleep(PAUSE_AFTER_FAILURE_MS);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Calls send once, including the client's internal retries, and returns whether the message was acknowledged. */
  private boolean send(String key, int attemptNo) throws InterruptedException {
    Message message = new Message(Protocol.TOPIC, "", key, key.getBytes(StandardCharsets.UTF_8));
    Protocol.print("sent", key);
    long sentMs = System.currentTimeMillis();
    try {
      SendResult result = producer.send(message);
      String outcome = result.getSendStatus().name();
      boolean isAcknowledged = outcome.equals("SEND_OK");
      Protocol.print(isAcknowledged ? "acknowledged" : "failed", key, "attemptNo", attemptNo, "sentMs", sentMs,
          "answeredMs", System.currentTimeMillis(), "outcome", outcome, "code", 0,
          "brokerName", result.getMessageQueue().getBrokerName(), "queueId", result.getMessageQueue().getQueueId(),
          "queueOffset", result.getQueueOffset(), "offsetMsgId", result.getOffsetMsgId());
      return isAcknowledged;
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      Integer code = codeOf(e);
      Protocol.print("failed", key, "attemptNo", attemptNo, "sentMs", sentMs, "answeredMs", System.currentTimeMillis(),
          "outcome", outcomeOf(code), "code", code, "remark", e.toString().replaceAll("\\s+", " "));
      return false;
    }
  }

  /** Classifies a failed send. It counts as refused if a broker responded with an error code, or the client had no route. */
  private static String outcomeOf(Integer code) {
    boolean unanswered = code == null || code == -1 || code == ClientErrorCode.CONNECT_BROKER_EXCEPTION
        || code == ClientErrorCode.ACCESS_BROKER_TIMEOUT;
    return unanswered ? "unknown" : "refused";
  }

  private static Integer codeOf(Exception e) {
    if (e instanceof MQBrokerException) {
      return ((MQBrokerException) e).getResponseCode();
    }
    return e instanceof MQClientException ? ((MQClientException) e).getResponseCode() : null;
  }
}
