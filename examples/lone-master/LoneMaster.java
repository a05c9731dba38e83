// Shows lone-master-acknowledges with Java 25 alone: see docs/causes/lone-master-acknowledges.md. It starts a NameServer, a
// controller and two brokers with allAckInSyncStateSet=true on RocketMQ's default ports, and keeps every default timeout.
//
//   mvn -q dependency:copy-dependencies -DoutputDirectory=lib -Drocketmq=5.5.1
//   java -cp "lib/*" LoneMaster.java [a folder of classes that goes first on the brokers' class path]
//
// Exit codes: 0 no acknowledged message is lost, 1 some are, 2 the experiment could not be carried out.
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import org.apache.rocketmq.client.consumer.DefaultMQPullConsumer;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.protocol.body.BrokerReplicasInfo.ReplicasInfo;
import org.apache.rocketmq.tools.admin.DefaultMQAdminExt;

public class LoneMaster {
  static final String NAMESRV = "127.0.0.1:9876", CONTROLLER = "127.0.0.1:9878";
  static final String MASTER = "127.0.0.1:10911", SLAVE = "127.0.0.1:11911";
  static final MessageQueue QUEUE = new MessageQueue("Orders", "broker-a", 0);
  // No setting keeps a broker's replication port on loopback, so an agent does.
  static final Path LISTEN_AGENT = Path.of("../../tools/lab/targets/listen-agent/listen-agent.jar");
  static final Map<String, Process> servers = new ConcurrentHashMap<>();
  static final Set<String> acknowledged = new HashSet<>();
  static DefaultMQAdminExt admin;
  static Path folder;
  static String patchedClasses;
  static int sent;

  public static void main(String[] args) throws Exception {
    if (!Files.exists(LISTEN_AGENT)) {
      System.err.println(LISTEN_AGENT + " is missing. Run this program in the folder examples/lone-master of Switchlab.");
      System.exit(2);
    }
    patchedClasses = args.length == 0 ? "" : args[0] + File.pathSeparator;
    folder = Files.createTempDirectory(Path.of("").toAbsolutePath(), "run-");
    System.setProperty("user.home", folder.toString());
    Runtime.getRuntime().addShutdownHook(new Thread(() -> servers.values().forEach(Process::destroyForcibly)));
    try {
      System.exit(countLost() == 0 ? 0 : 1);
    } catch (Exception e) {
      System.err.println("Failed: " + e + ". The servers' logs are in " + folder);
      System.exit(2);
    }
  }

  static int countLost() throws Exception {
    System.out.println("Starting the cluster. The servers' logs are in " + folder);
    startCluster();
    DefaultMQProducer producer = new DefaultMQProducer("shop");
    producer.setNamesrvAddr(NAMESRV);
    producer.start();
    System.out.println("Acknowledged with both replicas in sync: " + sendFor(producer, 3));
    // As in a network partition, no controller answers the master, and its slave's connection closes.
    kill(CONTROLLER);
    kill(SLAVE);
    System.out.println("Acknowledged without the controller and the slave: " + sendFor(producer, 5));
    kill(MASTER);
    startController();
    startBroker(SLAVE);
    await("the slave is elected", () -> SLAVE.equals(state().getMasterAddress()));
    await("the route names it",
        () -> SLAVE.equals(admin.examineTopicRouteInfo(QUEUE.getTopic()).getBrokerDatas().get(0).getBrokerAddrs().get(0L)));
    Set<String> lost = new HashSet<>(acknowledged);
    lost.removeAll(storedBodies());
    System.out.println("Lost: " + lost.size() + " of " + acknowledged.size() + " acknowledged messages");
    return lost.size();
  }

  static void startCluster() throws Exception {
    start(NAMESRV, "", "namesrv.NamesrvStartup");
    admin = new DefaultMQAdminExt();
    admin.setNamesrvAddr(NAMESRV);
    admin.start();
    startController();
    startBroker(MASTER);
    await("the first broker is master", () -> MASTER.equals(state().getMasterAddress()));
    startBroker(SLAVE);
    await("the topic is created", () -> {
      admin.createAndUpdateTopicConfig(MASTER, new TopicConfig(QUEUE.getTopic(), 1, 1));
      return true;
    });
    await("the slave has the topic", () -> admin.examineTopicConfig(SLAVE, QUEUE.getTopic()) != null);
    await("the slave is in sync", () -> state().getInSyncReplicas().size() == 2);
  }

  /** Returns how many sends ended with SEND_OK. */
  static int sendFor(DefaultMQProducer producer, int seconds) throws InterruptedException {
    int before = acknowledged.size();
    for (long endMs = System.currentTimeMillis() + 1000L * seconds; System.currentTimeMillis() < endMs; Thread.sleep(10)) {
      String body = "order " + ++sent;
      try {
        if (producer.send(new Message(QUEUE.getTopic(), body.getBytes())).getSendStatus() == SendStatus.SEND_OK) acknowledged.add(body);
      } catch (Exception notAcknowledged) {
        // A failed send is not acknowledged, so its message may be missing later.
      }
    }
    return acknowledged.size() - before;
  }

  @SuppressWarnings("deprecation")
  static Set<String> storedBodies() throws Exception {
    DefaultMQPullConsumer consumer = new DefaultMQPullConsumer("reader");
    consumer.setNamesrvAddr(NAMESRV);
    consumer.start();
    Set<String> bodies = new HashSet<>();
    for (long offset = 0, end = consumer.maxOffset(QUEUE); offset < end; ) {
      var result = consumer.pull(QUEUE, "*", offset, 32);
      result.getMsgFoundList().forEach(message -> bodies.add(new String(message.getBody())));
      offset = result.getNextBeginOffset();
    }
    return bodies;
  }

  static ReplicasInfo state() throws Exception {
    return admin.getInSyncStateData(CONTROLLER, List.of(QUEUE.getBrokerName())).getReplicasInfoTable().get(QUEUE.getBrokerName());
  }

  static void startController() throws Exception {
    start(CONTROLLER, "", "controller.ControllerStartup", "controllerDLegerGroup=g", "controllerDLegerPeers=n0-" + CONTROLLER,
        "controllerDLegerSelfId=n0");
    await("the controller leads", () -> admin.getControllerMetaData(CONTROLLER).isLeader());
  }

  static void startBroker(String address) throws Exception {
    start(address, patchedClasses, "broker.BrokerStartup", "brokerName=" + QUEUE.getBrokerName(), "brokerId=-1", "brokerRole=SLAVE",
        "enableControllerMode=true", "allAckInSyncStateSet=true", "controllerAddr=" + CONTROLLER, "namesrvAddr=" + NAMESRV,
        "brokerIP1=127.0.0.1", "brokerIP2=127.0.0.1", "listenPort=" + address.split(":")[1]);
  }

  static void start(String address, String classes, String main, String... settings) throws Exception {
    Path home = Files.createDirectories(folder.resolve(address.split(":")[1]));
    Path conf = Files.writeString(home.resolve("server.conf"), "bindAddress=127.0.0.1\n" + String.join("\n", settings));
    List<String> command = new ArrayList<>(List.of(ProcessHandle.current().info().command().orElse("java"), "-Xmx512m"));
    for (String part : List.of("java.nio", "sun.nio.ch", "java.lang", "jdk.internal.ref"))
      command.add("--add-opens=java.base/" + part + "=ALL-UNNAMED");
    command.add("-javaagent:" + LISTEN_AGENT + "=127.0.0.1");
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-Duser.home=" + home, "-Drocketmq.home.dir=" + home, "-cp",
        classes + System.getProperty("java.class.path"), "org.apache.rocketmq." + main, "-c", conf.toString()));
    var log = ProcessBuilder.Redirect.appendTo(home.resolve("out.log").toFile());
    servers.put(address, new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log).start());
  }

  static void kill(String address) throws InterruptedException {
    servers.remove(address).destroyForcibly().waitFor();
  }

  static void await(String what, Callable<Boolean> condition) throws Exception {
    for (long endMs = System.currentTimeMillis() + 120_000; System.currentTimeMillis() < endMs; Thread.sleep(300)) {
      try {
        if (condition.call()) return;
      } catch (Exception notYet) {
        // The server is still starting.
      }
    }
    throw new TimeoutException("waited in vain until " + what);
  }
}
