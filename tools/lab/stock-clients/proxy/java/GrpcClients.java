import java.util.concurrent.Callable;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientServiceProvider;

/** What the gRPC producer and consumer share. */
final class GrpcClients {
  static final ClientServiceProvider PROVIDER = ClientServiceProvider.loadService();
  /** Printed for a queue id or offset. The Proxy chooses the queue, and does not tell the client. */
  static final String UNKNOWN = "-1";
  static final int PAUSE_AFTER_FAILURE_MS = 200;

  private static final int STARTS_MAX = 5;

  private GrpcClients() {}

  static ClientConfiguration configuration(String endpoint) {
    return ClientConfiguration.newBuilder().setEndpoints(endpoint).enableSsl(false).build();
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

  static String now() {
    return String.valueOf(System.currentTimeMillis());
  }

  static void print(String... columns) {
    System.out.println(String.join("\t", columns));
  }
}
