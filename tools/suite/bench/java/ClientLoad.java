import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;

/**
 * Generates load through the stock client. Reads commands from standard input, one per line: "send topic bodyBytes threads ms", or
 * "consume topic group messages" (capped at the number sent). For each, prints "begin" when the measurement starts, and "end messages
 * ms" when it finishes.
 * Argument: NameServers.
 */
public final class ClientLoad {
  /** Generous, so that a busy machine does not fail the benchmark. */
  private static final int SEND_TIMEOUT_MS = 60_000;

  private final String namesrvs;
  private final DefaultMQProducer producer = new DefaultMQProducer("PG_BENCH");
  private final Map<String, Integer> sentTo = new HashMap<>();

  private ClientLoad(String namesrvs) {
    this.namesrvs = namesrvs;
    producer.setNamesrvAddr(namesrvs);
    producer.setSendMsgTimeout(SEND_TIMEOUT_MS);
  }

  public static void main(String[] args) throws Exception {
    ClientLoad load = new ClientLoad(args[0]);
    load.producer.start();
    BufferedReader orders = new BufferedReader(new InputStreamReader(System.in));
    for (String order = orders.readLine(); order != null; order = orders.readLine()) {
      String[] words = order.split(" ");
      if (words[0].equals("send")) {
        load.send(words[1], Integer.parseInt(words[2]), Integer.parseInt(words[3]), Integer.parseInt(words[4]));
      } else {
        load.consume(words[1], words[2], Integer.parseInt(words[3]));
      }
    }
    System.exit(0); // skip the clean shutdown, which takes seconds and affects no result
  }

  /** Sends synchronously on each of `threads` threads, for `ms` milliseconds. */
  private void send(String topic, int bodyBytes, int threads, int ms) throws Exception {
    producer.fetchPublishMessageQueues(topic);
    AtomicInteger sent = new AtomicInteger();
    CountDownLatch running = new CountDownLatch(threads);
    long startNanos = begin();
    long endNanos = startNanos + TimeUnit.MILLISECONDS.toNanos(ms);
    for (int i = 0; i < threads; i++) {
      new Thread(() -> {
        try {
          while (System.nanoTime() < endNanos) {
            if (producer.send(new Message(topic, new byte[bodyBytes])).getSendStatus() != SendStatus.SEND_OK) {
              throw new IllegalStateException("a message was not acknowledged as safe");
            }
            sent.incrementAndGet();
          }
        } catch (Exception failure) {
          fail(failure);
        }
        running.countDown();
      }).start();
    }
    running.await();
    end(sent.get(), startNanos);
    sentTo.merge(topic, sent.get(), Integer::sum);
  }

  /** Consumes the topic from its first message, as a new consumer group. */
  private void consume(String topic, String group, int countMax) throws Exception {
    int count = Math.min(countMax, sentTo.get(topic));
    DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(group);
    consumer.setNamesrvAddr(namesrvs);
    consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
    consumer.setConsumeMessageBatchMaxSize(32);
    consumer.subscribe(topic, "*");
    AtomicInteger consumed = new AtomicInteger();
    long[] startNanos = new long[1];
    CountDownLatch done = new CountDownLatch(1);
    consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
      int before = consumed.getAndAdd(messages.size());
      if (before == 0) {
        startNanos[0] = begin();
      }
      if (before < count && before + messages.size() >= count) {
        end(before + messages.size(), startNanos[0]);
        done.countDown();
      }
      return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
    });
    consumer.start();
    done.await();
    consumer.shutdown();
  }

  private static long begin() {
    System.out.println("begin");
    return System.nanoTime();
  }

  private static void end(int messages, long startNanos) {
    System.out.println("end " + messages + " " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
  }

  private static void fail(Exception failure) {
    failure.printStackTrace();
    System.exit(1);
  }
}
