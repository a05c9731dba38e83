import org.apache.rocketmq.client.apis.consumer.ConsumeResult;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.producer.Producer;
import org.apache.rocketmq.client.apis.producer.Transaction;
import org.apache.rocketmq.client.apis.producer.TransactionResolution;

/** The `Transactions` test for the gRPC client, through the Proxy. */
final class GrpcTransactions implements Feature {
  private static final String TOPIC = "GrpcTransactionTopic";

  @Override
  public void run(Site site, Tally tally) throws Exception {
    site.createTopic(TOPIC, "TRANSACTION");
    site.createGroup("CG_GRPC_TRANSACTION", false);
    Grpc.listen(site, TOPIC, "CG_GRPC_TRANSACTION", FilterExpression.SUB_ALL, message -> {
      tally.delivered(Grpc.keyOf(message));
      return ConsumeResult.SUCCESS;
    });
    Producer producer = Grpc.PROVIDER.newProducerBuilder().setClientConfiguration(Grpc.configuration(site)).setTopics(TOPIC)
        .setTransactionChecker(message -> {
          boolean isEven = Integer.parseInt(message.getProperties().get("n")) % 2 == 0;
          return isEven ? TransactionResolution.COMMIT : TransactionResolution.ROLLBACK;
        }).build();
    site.sendAll("transaction", tally, (n, key) -> {
      Transaction transaction = producer.beginTransaction();
      producer.send(Grpc.message(TOPIC, key).addProperty("n", String.valueOf(n)).build(), transaction);
      if (n % 2 == 0) {
        tally.expect(key);
      } else {
        tally.forbid(key);
      }
      end(transaction, n);
    });
  }

  /** Commits or rolls back a transaction. Every other pair is left open for the broker's transaction check. */
  private static void end(Transaction transaction, int n) {
    try {
      if (n % 4 == 0) {
        transaction.commit();
      } else if (n % 4 == 1) {
        transaction.rollback();
      }
    } catch (Exception e) {
      // The master is down. The next master's transaction check resolves the transaction.
    }
  }
}
