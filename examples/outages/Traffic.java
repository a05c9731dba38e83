package outages;

import static outages.Tasks.now;

import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.client.consumer.*;
import org.apache.rocketmq.client.consumer.listener.*;
import org.apache.rocketmq.client.producer.*;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.*;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;

/**
 * Apache's Java clients, with their default timeouts, retries and route refreshes. Each kind of
 * message has a topic of its name.
 */
@SuppressWarnings("deprecation") // Only DefaultMQPullConsumer reads without a cache.
final class Traffic implements TransactionListener, MessageListenerConcurrently {
  static final String ORDINARY = "ordinary";
  static final List<String> OTHER_KINDS = List.of("timer", "transaction", "retry", "pop");
  static final List<String> BACKLOG = Group.oldTopics(50);
  static final int PRODUCERS = 3;
  private static final int BACKLOG_PER_QUEUE = 50;
  private static final int PEAK_FACTOR = 50;
  private static final String TAG = "tag";

  /** A send that returned SEND_OK. */
  record Ack(String topic, String key, int producer, long at) {}

  final Queue<Ack> acks = new ConcurrentLinkedQueue<>();

  /** When each message was first consumed successfully. */
  final Map<String, Long> delivered = new ConcurrentHashMap<>();

  final Queue<Long> backlogReads = new ConcurrentLinkedQueue<>();
  volatile long peakUntil;
  volatile boolean isFaultNear;

  private final Group group;
  private final AtomicInteger lastKey = new AtomicInteger();

  Traffic(Group group) {
    this.group = group;
  }

  void start() throws Exception {
    group.createTopic(ORDINARY, Group.QUEUES, "NORMAL");
    for (String kind : OTHER_KINDS)
      group.createTopic(
          kind,
          1,
          Map.of("timer", "DELAY", "transaction", "TRANSACTION").getOrDefault(kind, "NORMAL"));
    consume("push", List.of(ORDINARY, "timer", "transaction", "retry"));
    group
        .admin()
        .setMessageRequestMode(
            group.address(group.master()), "pop", "pop", MessageRequestMode.POP, 0, 10_000);
    consume("pop", List.of("pop"));
    for (int id = 0; id < PRODUCERS; id++) {
      long began = now();
      var producer = group.connect(new TransactionMQProducer("producer" + id), "producer" + id);
      producer.setTransactionListener(this);
      producer.start();
      if (id == 0) {
        writeBacklog(producer);
        for (String kind : OTHER_KINDS) produce(producer, id, kind, 2500);
      }
      produce(producer, id, ORDINARY, 500);
      // The producers' route refreshes are spread over their period of 30 s.
      Thread.sleep(Math.max(0, began + 30_000 / PRODUCERS - now()));
    }
    readBacklog();
  }

  /** The keys of the messages that a new consumer of these topics gets. */
  Set<String> readAll(List<String> topics) throws Exception {
    var consumer = group.connect(new DefaultMQPullConsumer("TOOLS_CONSUMER"), "audit" + now());
    consumer.start();
    Set<String> keys = new HashSet<>();
    for (MessageQueue queue : queuesOf(topics)) {
      for (long offset = 0, end = consumer.maxOffset(queue); offset < end; ) {
        PullResult result = consumer.pull(queue, TAG, offset, 32);
        if (result.getMsgFoundList() != null)
          result.getMsgFoundList().forEach(one -> keys.add(keyOf(one)));
        offset = Math.max(offset + 1, result.getNextBeginOffset());
      }
    }
    consumer.shutdown();
    return keys;
  }

  @Override
  public ConsumeConcurrentlyStatus consumeMessage(
      List<MessageExt> messages, ConsumeConcurrentlyContext context) {
    MessageExt message = messages.get(0);
    // A POP redelivery can take over a minute, so POP messages fail only at the start and before a
    // fault.
    boolean fails =
        message.getTopic().equals("retry")
            || (message.getTopic().equals("pop") && (message.getQueueOffset() == 0 || isFaultNear));
    if (fails && message.getReconsumeTimes() == 0) return ConsumeConcurrentlyStatus.RECONSUME_LATER;
    delivered.putIfAbsent(keyOf(message), now());
    return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
  }

  @Override
  public LocalTransactionState executeLocalTransaction(Message message, Object argument) {
    return LocalTransactionState.COMMIT_MESSAGE;
  }

  @Override
  public LocalTransactionState checkLocalTransaction(MessageExt message) {
    return LocalTransactionState.COMMIT_MESSAGE;
  }

  private void produce(TransactionMQProducer producer, int id, String kind, int pauseMs) {
    Tasks.repeat(
        () -> {
          long due = now() + pauseMs;
          do Thread.sleep(now() < peakUntil ? pauseMs / PEAK_FACTOR : 250);
          while (now() < due && now() >= peakUntil);
          Message message = messageFor(kind);
          if (kind.equals("timer")) message.setDelayTimeSec(10);
          SendResult result =
              kind.equals("transaction")
                  ? producer.sendMessageInTransaction(message, null)
                  : producer.send(message);
          if (result.getSendStatus() == SendStatus.SEND_OK)
            acks.add(new Ack(kind, keyOf(message), id, now()));
        });
  }

  private void consume(String name, List<String> topics) throws Exception {
    var config = new SubscriptionGroupConfig();
    config.setGroupName(name);
    group.admin().createAndUpdateSubscriptionGroupConfig(group.address(group.master()), config);
    group.createTopic("%RETRY%" + name, 1, "NORMAL");
    var consumer = group.connect(new DefaultMQPushConsumer(name), name);
    consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
    consumer.setClientRebalance(!name.equals("pop"));
    for (String topic : topics) consumer.subscribe(topic, TAG);
    consumer.registerMessageListener(this);
    consumer.start();
  }

  private void writeBacklog(DefaultMQProducer producer) throws Exception {
    for (MessageQueue queue : queuesOf(BACKLOG)) {
      List<Message> batch = new ArrayList<>();
      while (batch.size() < BACKLOG_PER_QUEUE) batch.add(messageFor(queue.getTopic()));
      Tasks.require(
          "the backlog is stored",
          () -> producer.send(batch, queue).getSendStatus() == SendStatus.SEND_OK);
      for (Message message : batch) acks.add(new Ack(queue.getTopic(), keyOf(message), 0, now()));
    }
  }

  private void readBacklog() throws Exception {
    var consumer = group.connect(new DefaultMQPullConsumer("backlog"), "backlog");
    consumer.start();
    MessageQueue queue = queuesOf(BACKLOG).get(0);
    Tasks.repeat(
        () -> {
          Thread.sleep(1000);
          if (consumer.pull(queue, TAG, backlogReads.size() % BACKLOG_PER_QUEUE, 1).getPullStatus()
              == PullStatus.FOUND) backlogReads.add(now());
        });
  }

  private List<MessageQueue> queuesOf(List<String> topics) {
    List<MessageQueue> queues = new ArrayList<>();
    for (String topic : topics)
      for (int id = 0; id < Group.QUEUES; id++)
        queues.add(new MessageQueue(topic, group.name(), id));
    return queues;
  }

  private Message messageFor(String topic) {
    return new Message(topic, TAG, (lastKey.incrementAndGet() + " ".repeat(100)).getBytes());
  }

  private static String keyOf(Message message) {
    return new String(message.getBody()).stripTrailing();
  }
}
