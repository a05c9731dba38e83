import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.producer.LocalTransactionState;
import org.apache.rocketmq.client.producer.TransactionListener;
import org.apache.rocketmq.client.producer.TransactionMQProducer;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;

/** Checks that only committed messages are delivered, and that the broker checks back on undecided transactions. */
final class Transactions implements Feature {
  private static final String TOPIC = "TransactionTopic";

  @Override
  public void run(Site site, Tally tally) throws Exception {
    site.createTopic(TOPIC, null);
    DefaultMQPushConsumer consumer = Remoting.consumer(site, "CG_TRANSACTION");
    consumer.subscribe(TOPIC, "*");
    Remoting.listen(consumer, (key, message) -> {
      tally.delivered(key);
      return true;
    });
    TransactionMQProducer producer = new TransactionMQProducer("PG_TRANSACTION", Signing.hook());
    producer.setTransactionListener(new Decisions());
    Remoting.started(producer, site, "transaction");
    site.sendAll("transaction", tally, (n, key) -> {
      Message message = Remoting.message(TOPIC, key);
      message.putUserProperty("n", String.valueOf(n));
      Remoting.stored(producer.sendMessageInTransaction(message, n));
      if (n % 2 == 0) {
        tally.expect(key);
      } else {
        tally.forbid(key);
      }
    });
  }

  /** Commits even-numbered messages and rolls back the others. Every other pair is left open for the broker's transaction check. */
  private static final class Decisions implements TransactionListener {
    @Override
    public LocalTransactionState executeLocalTransaction(Message message, Object n) {
      return (int) n % 4 < 2 ? decisionFor((int) n) : LocalTransactionState.UNKNOW;
    }

    @Override
    public LocalTransactionState checkLocalTransaction(MessageExt message) {
      return decisionFor(Integer.parseInt(message.getUserProperty("n")));
    }

    private static LocalTransactionState decisionFor(int n) {
      return n % 2 == 0 ? LocalTransactionState.COMMIT_MESSAGE : LocalTransactionState.ROLLBACK_MESSAGE;
    }
  }
}
