import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.RequestCallback;
import org.apache.rocketmq.client.utils.MessageUtil;
import org.apache.rocketmq.common.message.Message;

/**
 * Checks that each request gets its own reply. Clients 5.3.1 to 5.3.3 time out immediately unless given a callback, and call it twice:
 * without a reply when the request is sent, and again with the reply.
 */
final class RequestReply implements Feature {
  private static final String TOPIC = "RequestTopic";
  private static final long REPLY_MS = 10_000;

  @Override
  public void run(Site site, Tally tally) throws Exception {
    site.createTopic(TOPIC, null);
    DefaultMQProducer replier = Remoting.started(new DefaultMQProducer("PG_REPLY", Signing.hook()), site, "reply");
    DefaultMQPushConsumer consumer = Remoting.consumer(site, "CG_REPLY");
    consumer.subscribe(TOPIC, "*");
    Remoting.listen(consumer, (key, request) -> {
      replier.send(MessageUtil.createReplyMessage(request, ("reply to " + key).getBytes(StandardCharsets.UTF_8)));
      return true;
    });
    DefaultMQProducer requester = Remoting.started(new DefaultMQProducer("PG_REQUEST", Signing.hook()), site, "request");
    site.sendAll("request", tally, (n, key) -> {
      CompletableFuture<Message> answer = new CompletableFuture<>();
      requester.request(Remoting.message(TOPIC, key), new RequestCallback() {
        @Override
        public void onSuccess(Message reply) {
          if (reply != null) {
            answer.complete(reply);
          }
        }

        @Override
        public void onException(Throwable failure) {
          answer.completeExceptionally(failure);
        }
      }, REPLY_MS);
      Message reply = answer.get(2 * REPLY_MS, TimeUnit.MILLISECONDS);
      String text = new String(reply.getBody(), StandardCharsets.UTF_8);
      if (!text.equals("reply to " + key)) {
        tally.mistake(key + " got \"" + text + "\"");
      }
      tally.expect(key);
      tally.delivered(key);
    });
  }
}
