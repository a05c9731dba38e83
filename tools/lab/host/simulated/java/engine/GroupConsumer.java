package switchlab.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.alibaba.fastjson2.JSONObject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.client.consumer.AckCallback;
import org.apache.rocketmq.client.consumer.AckResult;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.PopCallback;
import org.apache.rocketmq.client.consumer.PopResult;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyContext;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.impl.MQClientAPIImpl;
import org.apache.rocketmq.client.impl.factory.MQClientInstance;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.protocol.header.AckMessageRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.ExtraInfoUtil;
import org.apache.rocketmq.remoting.protocol.header.PopMessageRequestHeader;

/** Consumes for one group, and reports each delivery. It fails some, which must come again. */
final class GroupConsumer implements MessageListenerConcurrently, AckCallback {
  private static final long TIMEOUT_MILLIS = 3_000;

  private final JSONObject options;
  private final String group;
  private final List<String> topics;

  GroupConsumer(JSONObject options) {
    this.options = options;
    group = options.getString("group");
    topics = options.getList("topics", String.class);
  }

  void push(Consumer<ClientConfig> configure) throws MQClientException {
    DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(group);
    configure.accept(consumer);
    consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
    for (String topic : topics) consumer.subscribe(topic, "*");
    consumer.registerMessageListener(this);
    consumer.start();
  }

  @Override
  public ConsumeConcurrentlyStatus consumeMessage(
      List<MessageExt> messages, ConsumeConcurrentlyContext context) {
    context.setDelayLevelWhenNextConsume(1);
    return process(messages.getFirst())
        ? ConsumeConcurrentlyStatus.CONSUME_SUCCESS
        : ConsumeConcurrentlyStatus.RECONSUME_LATER;
  }

  /** Pops from the master until the process ends. */
  void pop(MQClientInstance client) throws InterruptedException {
    MQClientAPIImpl api = client.getMQClientAPIImpl();
    while (true) {
      Thread.sleep(options.getLongValue("pauseMs"));
      String address = client.findBrokerAddressInPublish(options.getString("brokerName"));
      if (address == null) continue;
      try {
        for (MessageExt message : popOnce(api, address)) {
          if (process(message))
            api.ackMessageAsync(address, TIMEOUT_MILLIS, this, acknowledgementOf(message));
        }
      } catch (RemotingException | MQBrokerException thrown) {
        onException(thrown);
      }
    }
  }

  @Override
  public void onSuccess(AckResult result) {}

  @Override
  public void onException(Throwable thrown) {
    Machine.current().log.add("WARN", "A request of the POP consumer failed", null, thrown);
  }

  private List<MessageExt> popOnce(MQClientAPIImpl api, String address)
      throws RemotingException, InterruptedException {
    PopMessageRequestHeader request = new PopMessageRequestHeader();
    request.setConsumerGroup(group);
    request.setTopic(topics.getFirst());
    request.setQueueId(-1);
    request.setMaxMsgNums(32);
    request.setInvisibleTime(options.getLongValue("invisibleMs"));
    request.setBornTime(World.current().nowMillis());
    CompletableFuture<List<MessageExt>> popped = new CompletableFuture<>();
    PopCallback callback =
        new PopCallback() {
          @Override
          public void onSuccess(PopResult result) {
            popped.complete(
                result.getMsgFoundList() == null ? List.of() : result.getMsgFoundList());
          }

          @Override
          public void onException(Throwable thrown) {
            GroupConsumer.this.onException(thrown);
            popped.complete(List.of());
          }
        };
    api.popMessageAsync(
        options.getString("brokerName"), address, request, TIMEOUT_MILLIS, callback);
    return popped.join();
  }

  private AckMessageRequestHeader acknowledgementOf(MessageExt message) {
    String handle = message.getProperty(MessageConst.PROPERTY_POP_CK);
    String[] fields = ExtraInfoUtil.split(handle);
    AckMessageRequestHeader request = new AckMessageRequestHeader();
    request.setConsumerGroup(group);
    request.setTopic(ExtraInfoUtil.getRealTopic(fields, topics.getFirst(), group));
    request.setQueueId(ExtraInfoUtil.getQueueId(fields));
    request.setOffset(ExtraInfoUtil.getQueueOffset(fields));
    request.setExtraInfo(handle);
    return request;
  }

  private boolean process(MessageExt message) {
    int failsEvery = options.getIntValue("failsEvery");
    boolean isFirst = message.getReconsumeTimes() == 0;
    boolean fails =
        isFirst && failsEvery > 0 && message.getQueueOffset() % failsEvery == failsEvery - 1;
    World.current()
        .emit("delivered")
        .fluentPut("group", group)
        .fluentPut("isFailed", fails)
        .fluentPut("isRetry", !isFirst)
        .fluentPut("topic", message.getTopic())
        .fluentPut("queueId", message.getQueueId())
        .fluentPut("queueOffset", message.getQueueOffset())
        .fluentPut("physicalOffset", message.getCommitLogOffset())
        .fluentPut("properties", MessageDecoder.messageProperties2String(message.getProperties()))
        .put("body", message.getBody() == null ? "" : new String(message.getBody(), ISO_8859_1));
    return !fails;
  }
}
