import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Tests features of the published clients concurrently, and prints their events. Arguments:
 * NameServers, Proxy endpoint or "", messages per feature, messages per second, whether a failover is expected, feature names. Prints
 * "half" once every feature has sent half of its messages, and "done" at the end.
 */
public final class Features {
  private static final long QUIET_MS = 2_000;

  private Features() {}

  public static void main(String[] args) throws Exception {
    Site site = new Site(args[0], args[1], Integer.parseInt(args[2]), Integer.parseInt(args[3]),
        Boolean.parseBoolean(args[4]));
    List<Tally> tallies = new ArrayList<>();
    ExecutorService threads = Executors.newCachedThreadPool();
    List<Future<?>> running = new ArrayList<>();
    for (String name : Arrays.asList(args).subList(5, args.length)) {
      Tally tally = new Tally(name);
      tallies.add(tally);
      running.add(threads.submit(() -> run(name, site, tally)));
    }
    Iterator<Tally> each = tallies.iterator();
    for (Future<?> one : running) {
      Tally tally = each.next();
      while (tally.sent() < site.messages / 2 && !one.isDone()) {
        TimeUnit.MILLISECONDS.sleep(10);
      }
    }
    System.out.println("half");
    for (Future<?> one : running) {
      one.get();
    }
    // Allow time for duplicate or unexpected messages to arrive.
    TimeUnit.MILLISECONDS.sleep(QUIET_MS);
    System.out.println("done");
    System.out.flush();
    Runtime.getRuntime().halt(0); // skip the clean shutdown, which takes seconds and affects no result
  }

  private static void run(String name, Site site, Tally tally) {
    try {
      featureOf(name).run(site, tally);
      // After a failover, a message that was received but not acknowledged stays invisible for up to a minute.
      tally.await(site.mayFail ? 120_000 : 60_000);
    } catch (Throwable e) {
      tally.mistake("stopped by " + e);
    }
  }

  private static Feature featureOf(String name) {
    switch (name) {
      case "timer":
        return new TimerMessages();
      case "transaction":
        return new Transactions();
      case "pop":
        return new PopConsumer();
      case "sql":
        return new SqlSubscription();
      case "request":
        return new RequestReply();
      case "grpc-simple":
        return new GrpcSimple();
      case "grpc-push":
        return new GrpcPush();
      case "grpc-fifo":
        return new GrpcFifo();
      case "grpc-delay":
        return new GrpcDelay();
      case "grpc-transaction":
        return new GrpcTransactions();
      default:
        throw new IllegalArgumentException("there is no feature " + name);
    }
  }
}
