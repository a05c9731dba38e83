import java.util.concurrent.Callable;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientServiceProvider;

/** Helpers shared by the gRPC producer and consumer. */
final class GrpcClients {
  static final ClientServiceProvider PROVIDER = ClientServiceProvider.loadService();
  static final int PAUSE_AFTER_FAILURE_MS = 200;

  private static final int STARTS_MAX = 5;

  private GrpcClients() {}

  static ClientConfiguration configuration() {
    return ClientConfiguration.newBuilder().setEndpoints(Protocol.ENDPOINT).enableSsl(false).build();
  }

  /** The first route query of a cold JVM can time out. Retries the start, as a service supervisor would. */
  static <T> T started(Callable<T> build) throws Exception {
    for (int start = 1;; start++) {
      try {
        return build.call();
      } catch (IllegalStateException failure) {
        if (start == STARTS_MAX) {
          throw failure;
        }
      }
    }
  }
}
