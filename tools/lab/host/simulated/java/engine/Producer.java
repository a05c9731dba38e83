package switchlab.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.alibaba.fastjson2.JSONObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.hook.SendMessageContext;
import org.apache.rocketmq.client.hook.SendMessageHook;
import org.apache.rocketmq.client.impl.MQClientManager;
import org.apache.rocketmq.client.impl.factory.MQClientInstance;
import org.apache.rocketmq.client.producer.LocalTransactionState;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.TransactionListener;
import org.apache.rocketmq.client.producer.TransactionMQProducer;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.exception.RemotingException;

/** Sends each message once, and reports the broker's response. */
final class Producer implements TransactionListener, SendMessageHook {
  /** Simulated log files are small, so the lab chooses what to compress, whatever its size. */
  private final ThreadLocal<Boolean> isCompressed = new ThreadLocal<>();

  private final TransactionMQProducer producer =
      new TransactionMQProducer("PG_workload") {
        @Override
        public int getCompressMsgBodyOverHowmuch() {
          return isCompressed.get() ? 0 : Integer.MAX_VALUE;
        }
      };
  private final Map<String, LocalTransactionState> decisions = new HashMap<>();

  /** The result of a transaction lacks the message's offset, so results are taken from a hook. */
  private final ThreadLocal<Object> unreportedId = new ThreadLocal<>();

  @SuppressWarnings("deprecation") // The client has no other way to register a hook.
  Producer(Consumer<ClientConfig> configure) throws MQClientException {
    configure.accept(producer);
    producer.setRetryTimesWhenSendFailed(0);
    producer.setTransactionListener(this);
    producer.getDefaultMQProducerImpl().registerSendMessageHook(this);
    producer.start();
  }

  MQClientInstance instance() {
    return MQClientManager.getInstance().getOrCreateMQClientInstance(producer);
  }

  void send(JSONObject command) throws InterruptedException {
    var queue =
        new MessageQueue(
            command.getString("topic"),
            command.getString("brokerName"),
            command.getIntValue("queueId"));
    List<Message> messages =
        Engine.objectsIn(command.getJSONArray("messages")).stream()
            .map(one -> messageOf(queue, one))
            .toList();
    Message first = messages.getFirst();
    unreportedId.set(command.get("id"));
    isCompressed.set(command.getBooleanValue("isCompressed"));
    try {
      if (command.containsKey("decision")) {
        decisions.put(
            first.getKeys(), LocalTransactionState.valueOf(command.getString("decision")));
        producer.sendMessageInTransaction(first, command.getBooleanValue("awaitsCheck"));
      } else if (messages.size() > 1) {
        producer.send(messages, queue, command.getLongValue("timeoutMs"));
      } else {
        producer.send(first, queue, command.getLongValue("timeoutMs"));
      }
    } catch (MQClientException
        | MQBrokerException
        | RemotingException
        | IllegalStateException thrown) {
      // The client throws the last of these if it cannot reach the NameServer.
      if (unreportedId.get() != null)
        report("unknown").put("remark", thrown.toString().lines().findFirst().orElseThrow());
    }
  }

  @Override
  public void sendMessageAfter(SendMessageContext context) {
    if (!(context.getSendResult() instanceof SendResult result)) return;
    report(result.getSendStatus().name())
        .fluentPut("queueOffset", result.getQueueOffset())
        .put("offsetMsgId", result.getOffsetMsgId());
  }

  @Override
  public void sendMessageBefore(SendMessageContext context) {}

  @Override
  public String hookName() {
    return "results";
  }

  @Override
  public LocalTransactionState executeLocalTransaction(Message message, Object awaitsCheck) {
    return (Boolean) awaitsCheck ? LocalTransactionState.UNKNOW : decisions.get(message.getKeys());
  }

  @Override
  public LocalTransactionState checkLocalTransaction(MessageExt message) {
    return decisions.getOrDefault(message.getKeys(), LocalTransactionState.UNKNOW);
  }

  private JSONObject report(String outcome) {
    JSONObject event =
        World.current()
            .emit("sent")
            .fluentPut("id", unreportedId.get())
            .fluentPut("outcome", outcome);
    unreportedId.remove();
    return event;
  }

  private static Message messageOf(MessageQueue queue, JSONObject contents) {
    Message message =
        new Message(queue.getTopic(), contents.getString("body").getBytes(ISO_8859_1));
    contents
        .getJSONObject("properties")
        .forEach((name, value) -> MessageAccessor.putProperty(message, name, (String) value));
    return message;
  }
}
