// Measures what the patches cost on real servers with default file sizes and timeouts. It uses fixed loopback ports. Run it in the checkout's root.
//   java -cp "<lib>/*" Costs.java <lib of the build to test> <RocketMQ home with conf/logback.xml> <new folder> fixed|controller|sync
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.*;
import org.apache.rocketmq.client.producer.*;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.*;
import org.apache.rocketmq.remoting.netty.*;
import org.apache.rocketmq.remoting.protocol.*;
import org.apache.rocketmq.remoting.protocol.body.BrokerReplicasInfo.ReplicasInfo;
import org.apache.rocketmq.remoting.protocol.header.*;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;
import org.apache.rocketmq.tools.admin.DefaultMQAdminExt;

public class Costs {
  static final int NS = 9376, CONTROLLER = 9378, A = 9411, B = 9511;
  static final MessageQueue QUEUE = new MessageQueue("Orders", "g", 0);
  static final Map<Integer, Process> running = new ConcurrentHashMap<>();
  static final long T0 = now();
  static String lib, home, mode;
  static Path folder;
  static DefaultMQAdminExt admin;
  static DefaultMQProducer producer;
  static NettyRemotingClient raw;

  public static void main(String[] args) throws Exception {
    lib = args[0];
    home = args[1];
    folder = Files.createDirectory(Path.of(args[2]).toAbsolutePath());
    mode = args[3];
    System.setProperty("user.home", folder.toString());
    Runtime.getRuntime().addShutdownHook(new Thread(() -> running.values().forEach(Process::destroyForcibly)));
    try {
      boolean fixed = mode.equals("fixed");
      start(NS, "namesrv.NamesrvStartup", "listenPort=" + NS, "scanAvailableNameSrv=false", "enableControllerInNamesrv=" + !fixed,
          "controllerDLegerGroup=c", "controllerDLegerSelfId=n0", "controllerDLegerPeers=n0-" + at(CONTROLLER));
      admin = new DefaultMQAdminExt(5000);
      admin.setNamesrvAddr(at(NS));
      admin.start();
      raw = new NettyRemotingClient(new NettyClientConfig());
      raw.start();
      broker(A);
      if (!fixed) await(() -> at(A).equals(state().getMasterAddress()));
      await(() -> { admin.createAndUpdateTopicConfig(at(A), new TopicConfig("Orders", 1, 1)); return true; });
      broker(B);
      producer = new DefaultMQProducer("shop");
      producer.setNamesrvAddr(at(NS));
      producer.start();
      await(Costs::send);
      if (!fixed) await(() -> state().getInSyncReplicas().size() == 2);
      say("in sync");
      if (fixed) retries(20);
      else if (mode.equals("sync")) rate();
      else { bothKilled(); retries(20); pop(); manyQueues(); }
    } catch (Throwable e) {
      e.printStackTrace();
      System.exit(2);
    }
    System.exit(0);
  }

  /** The slave is down. A consumer reads a backlog of 10,000 messages, and always refuses one in a hundred. */
  static void retries(int seconds) throws Exception {
    for (int first = 0; first < 10_000; first += 200) {
      List<Message> batch = new ArrayList<>();
      for (int i = first; i < first + 200; i++) batch.add(new Message("Orders", ("" + i).getBytes()));
      if (producer.send(batch, QUEUE, 10_000).getSendStatus() != SendStatus.SEND_OK) throw new IllegalStateException();
    }
    group("billing");
    admin.createAndUpdateTopicConfig(at(A), new TopicConfig("%RETRY%billing", 1, 1));
    await(() -> admin.examineTopicRouteInfo("%RETRY%billing") != null);
    if (mode.equals("fixed")) kill(B);
    else requireReplicas(2);
    Set<Integer> good = ConcurrentHashMap.newKeySet(), bad = ConcurrentHashMap.newKeySet();
    var refusals = new AtomicInteger();
    var consumer = new DefaultMQPushConsumer("billing");
    consumer.setNamesrvAddr(at(NS));
    consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
    consumer.subscribe("Orders", "*");
    consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
      byte[] body = messages.get(0).getBody();
      if (body.length > 9) return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
      int number = Integer.parseInt(new String(body));
      if (number % 100 != 0) { good.add(number); return ConsumeConcurrentlyStatus.CONSUME_SUCCESS; }
      bad.add(number);
      refusals.incrementAndGet();
      return ConsumeConcurrentlyStatus.RECONSUME_LATER;
    });
    consumer.start();
    for (int second = 10; second <= seconds; second += 10) {
      Thread.sleep(10_000);
      long stored = admin
          .examineTopicStats("SCHEDULE_TOPIC_XXXX").getOffsetTable().values().stream().mapToLong(q -> q.getMaxOffset()).sum();
      say("after " + second + " s: " + good.size() + " of 9900 good messages consumed; " + bad.size() + " bad ones refused " + refusals + " times; " + stored + " retries stored");
    }
    consumer.shutdown();
    requireReplicas(1);
  }

  static void requireReplicas(int count) throws Exception {
    var settings = new Properties();
    settings.put("minInSyncReplicas", "" + count);
    admin.updateBrokerConfig(at(A), settings);
  }

  /** Ten POP groups have read 10,000 empty queues once. Then one message is sent and popped every 200 ms. */
  static void pop() throws Exception {
    for (int t = 0; t < 10; t++) admin.createAndUpdateTopicConfig(at(A), new TopicConfig("order-events-" + t, 1000, 1000));
    for (int g = 0; g < 10; g++) {
      group("billing-service-" + g);
      for (int t = 0; t < 10; t++) popOnce("order-events-" + t, "billing-service-" + g);
    }
    long written = 0, ticks = 0, start = 0;
    for (int seconds : new int[] {3, 15}) {
      written = written();
      ticks = ticks();
      for (start = now(); now() - start < seconds * 1000; Thread.sleep(200)) {
        send();
        popOnce("Orders", "billing-service-0");
      }
    }
    say("pop: the master writes " + (written() - written) / (now() - start) + " kB/s with write(), and uses " + (ticks() - ticks) * 1000 / (now() - start) + " % of a core");
    for (String name : List.of("safeProgress", "consumerOffset.json"))
      say("  " + name + ": " + folder.resolve(A + "/store/config/" + name).toFile().length() + " bytes");
  }

  /** Both brokers are killed, and only the master returns. */
  static void bothKilled() throws Exception {
    new ProcessBuilder("sh", "-c", "kill -STOP " + running.get(A).pid()).start().waitFor();
    kill(B);
    Thread.sleep(300);
    restart("both killed");
  }

  static void restart(String event) throws Exception {
    kill(A);
    long start = now();
    broker(A);
    await(() -> admin.getBrokerConfig(at(A)) != null);
    long answers = now() - start;
    await(Costs::send);
    say(event + ": the master answers after " + answers + " ms, and gives SEND_OK after " + (now() - start) + " ms");
  }

  /** Each of the 10,000 queues gets two messages. Then the master, which is alone, is killed and started again. */
  static void manyQueues() throws Exception {
    for (int round = 0; round < 2; round++) {
      List<Callable<Void>> senders = new ArrayList<>();
      for (int t = 0; t < 10; t++) {
        String topic = "order-events-" + t;
        senders.add(() -> {
          for (int q = 0, errors = 0; q < 1000 && errors < 200; ) try {
            producer.send(new Message(topic, new byte[100]), new MessageQueue(topic, "g", q));
            q++;
          } catch (Exception busy) { errors++; }
          return null;
        });
      }
      Executors.newCachedThreadPool().invokeAll(senders);
      await(() -> admin.fetchBrokerRuntimeStats(at(A)).getTable().get("dispatchBehindBytes").equals("0"));
      say("round " + round + " is dispatched");
    }
    restart("10,000 queues");
  }

  static void rate() throws Exception {
    for (int threads : new int[] {32, 1, 32}) {
      var count = new AtomicInteger();
      long end = now() + 6000;
      Callable<Void> sender = () -> { while (now() < end) try { if (send()) count.incrementAndGet(); } catch (Exception busy) { } return null; };
      Executors.newCachedThreadPool().invokeAll(Collections.nCopies(threads, sender));
      say("SYNC_FLUSH, " + threads + " senders: " + count.get() / 6 + " messages/s");
    }
  }

  static void popOnce(String topic, String group) throws Exception {
    var header = new PopMessageRequestHeader();
    header.setConsumerGroup(group);
    header.setTopic(topic);
    header.setQueueId(-1);
    header.setMaxMsgNums(32);
    header.setInvisibleTime(600_000);
    header.setBornTime(now() + 5000);
    header.setInitMode(1);
    RemotingCommand answer = raw.invokeSync(at(A), RemotingCommand.createRequestCommand(RequestCode.POP_MESSAGE, header), 20_000);
    if (!Set.of(0, 19, 209, 210).contains(answer.getCode())) throw new IllegalStateException(answer.toString());
  }

  static void group(String name) throws Exception {
    var group = new SubscriptionGroupConfig();
    group.setGroupName(name);
    admin.createAndUpdateSubscriptionGroupConfig(at(A), group);
  }

  static boolean send() throws Exception { return producer.send(new Message("Orders", new byte[1024]), QUEUE).getSendStatus() == SendStatus.SEND_OK; }
  static String proc(String name) throws Exception { return Files.readString(Path.of("/proc/" + running.get(A).pid() + "/" + name)); }
  static long written() { try { return Long.parseLong(proc("io").split("\\s+")[3]); } catch (Exception unsupported) { return 0; } }
  static long ticks() throws Exception { String[] f = proc("stat").split(" "); return Long.parseLong(f[13]) + Long.parseLong(f[14]); }
  static ReplicasInfo state() throws Exception { return admin.getInSyncStateData(at(CONTROLLER), List.of("g")).getReplicasInfoTable().get("g"); }
  static String at(int port) { return "127.0.0.1:" + port; }
  static long now() { return System.currentTimeMillis(); }
  static void say(String text) { System.out.println((now() - T0) / 1000 + " s " + text); }
  static void kill(int port) throws Exception { running.remove(port).destroyForcibly().waitFor(); }

  static void broker(int port) throws Exception {
    String role = !mode.equals("fixed")
        ? "brokerId=-1\nbrokerRole=SLAVE\nenableControllerMode=true\nallAckInSyncStateSet=true\ncontrollerAddr=" + at(CONTROLLER)
        : "totalReplicas=2\ninSyncReplicas=2\n" + (port == A ? "brokerId=0\nbrokerRole=SYNC_MASTER" : "brokerId=1\nbrokerRole=SLAVE");
    start(port, "broker.BrokerStartup", "brokerName=g", role, "timerEnableRetryUntilSuccess=true", "namesrvAddr=" + at(NS),
        "brokerIP1=127.0.0.1", "brokerIP2=127.0.0.1", "listenPort=" + port, mode.equals("sync") ? "flushDiskType=SYNC_FLUSH" : "");
  }

  static void start(int port, String main, String... settings) throws Exception {
    Path own = Files.createDirectories(folder.resolve("" + port));
    Path conf = Files.writeString(own.resolve("conf"), "bindAddress=127.0.0.1\n" + String.join("\n", settings));
    List<String> command = new ArrayList<>(List.of("java", "-Xms512m", "-Xmx1g", "-XX:+UseSerialGC", "-Xverify:none", "-Dtls.server.mode=disabled",
        "-XX:TieredStopAtLevel=" + (port == NS ? 1 : 4), "-Duser.home=" + own, "-Drocketmq.home.dir=" + home,
        "-Drmq.logback.configurationFile=" + home + "/conf/logback.xml"));
    command.add("-javaagent:tools/lab/targets/listen-agent/listen-agent.jar=127.0.0.1");
    for (String part : List.of("java.nio", "sun.nio.ch", "jdk.internal.ref", "jdk.internal.misc", "java.lang")) command.add("--add-opens=java.base/" + part + "=ALL-UNNAMED");
    command.addAll(List.of("-cp", lib + "/*", "org.apache.rocketmq." + main, "-c", conf.toString()));
    running.put(port, new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(own.resolve("out").toFile())).start());
  }

  static void await(Callable<Boolean> condition) {
    Exception last = null;
    for (long end = now() + 70_000; now() < end; ) try {
      Thread.sleep(300);
      if (condition.call()) return;
    } catch (Exception e) { last = e; }
    throw new IllegalStateException("timeout", last);
  }
}
