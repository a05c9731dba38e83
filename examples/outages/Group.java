package outages;

import static java.util.stream.Collectors.joining;
import static outages.Machines.NAMESRV;

import java.nio.file.*;
import java.util.*;
import java.util.stream.IntStream;
import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.tools.admin.DefaultMQAdminExt;

/** The replicas of one broker. Timeouts and file sizes have their defaults. */
record Group(
    Machines machines,
    DefaultMQAdminExt admin,
    String name,
    String mode,
    List<Integer> hosts,
    int topics,
    List<String> settings) {
  static final int TOPICS = 2000;
  static final int QUEUES = 4;

  /** The NameServer embeds the controller. */
  static DefaultMQAdminExt startNameServer(Machines machines, boolean hasController)
      throws Exception {
    String controller = machines.ip(NAMESRV) + ":9878";
    start(
        machines,
        NAMESRV,
        "namesrv.NamesrvStartup",
        List.of(
            "enableControllerInNamesrv=" + hasController,
            "controllerDLegerGroup=g",
            "controllerDLegerSelfId=n0",
            "controllerDLegerPeers=n0-" + controller));
    DefaultMQAdminExt admin = new DefaultMQAdminExt();
    admin.setNamesrvAddr(machines.ip(NAMESRV) + ":9876");
    admin.start();
    Tasks.require(
        "the NameServer answers",
        () ->
            admin.examineBrokerClusterInfo() != null
                && (!hasController || admin.getControllerMetaData(controller).isLeader()));
    return admin;
  }

  void start() throws Exception {
    for (int host : hosts) {
      writeTopics(host);
      start(host);
    }
    Tasks.require(
        "all replicas have registered", () -> registered().size() == hosts.size() && master() > 0);
  }

  void start(int host) throws Exception {
    List<String> lines =
        new ArrayList<>(
            List.of(
                "brokerName=" + name,
                "listenPort=" + port(host),
                "haListenPort=" + (port(host) + 1),
                "brokerIP1=" + machines.ip(host),
                "brokerIP2=" + machines.ip(host),
                "namesrvAddr=" + admin.getNamesrvAddr(),
                "storePathRootDir=" + Machines.folder(host).resolve("store"),
                "autoCreateTopicEnable=false"));
    lines.addAll(
        switch (mode) {
          case "fixed" ->
              List.of(
                  "brokerId=" + hosts.indexOf(host),
                  "totalReplicas=" + hosts.size(),
                  "brokerRole=" + (host == hosts.get(0) ? "SYNC_MASTER" : "SLAVE"));
          case "dledger" ->
              List.of(
                  "enableDLegerCommitLog=true",
                  "dLegerGroup=" + name,
                  "dLegerSelfId=n" + host,
                  "dLegerPeers="
                      + hosts.stream()
                          .map(one -> "n" + one + "-" + machines.ip(one) + ":" + (port(one) + 5))
                          .collect(joining(";")));
          default -> List.of("enableControllerMode=true", "controllerAddr=" + controller());
        });
    lines.addAll(settings);
    start(machines, host, "broker.BrokerStartup", lines);
  }

  /** Each client has its own connections and routes, as in a process of its own. */
  <T extends ClientConfig> T connect(T client, String instance) {
    client.setNamesrvAddr(admin.getNamesrvAddr());
    client.setInstanceName(instance);
    return client;
  }

  void createTopic(String topic, int queues, String type) throws Exception {
    TopicConfig config = new TopicConfig(topic, queues, queues);
    config.setAttributes(Map.of("+message.type", type));
    admin.createAndUpdateTopicConfig(address(master()), config);
    Tasks.require(topic + " has a route", () -> admin.examineTopicRouteInfo(topic) != null);
  }

  /** The host that the NameServer lists as master, or 0. */
  int master() throws Exception {
    String address = registered().get(0L);
    return hosts.stream().filter(host -> address(host).equals(address)).findFirst().orElse(0);
  }

  /** Whether every replica is registered, and has what the master had a second ago. */
  boolean isInSync() throws Exception {
    if (registered().size() < hosts.size() || master() == 0) return false;
    if (mode.equals("controller")) {
      var state =
          admin.getInSyncStateData(controller(), List.of(name)).getReplicasInfoTable().get(name);
      if (state.getInSyncReplicas().size() < hosts.size()
          || !address(master()).equals(state.getMasterAddress())) return false;
    }
    long end = logEnd(master());
    Thread.sleep(1000);
    for (int host : hosts) if (logEnd(host) < end) return false;
    return true;
  }

  String address(int host) {
    return machines.ip(host) + ":" + port(host);
  }

  static List<String> oldTopics(int count) {
    return IntStream.range(0, count).mapToObj(i -> "Topic" + i).toList();
  }

  private long logEnd(int host) throws Exception {
    return Long.parseLong(
        admin.fetchBrokerRuntimeStats(address(host)).getTable().get("commitLogMaxOffset"));
  }

  private Map<Long, String> registered() throws Exception {
    var group = admin.examineBrokerClusterInfo().getBrokerAddrTable().get(name);
    return group == null ? Map.of() : group.getBrokerAddrs();
  }

  private String controller() {
    return machines.ip(NAMESRV) + ":9878";
  }

  private static int port(int host) {
    return 10901 + 10 * host;
  }

  /** Creating the topics by requests would rewrite this file for each of them. */
  private void writeTopics(int host) throws Exception {
    String entry =
        "'%s':{'topicName':'%<s','readQueueNums':%d,'writeQueueNums':%<d,'perm':6,'attributes':{'message.type':'NORMAL'}}";
    String table =
        oldTopics(topics).stream()
            .map(topic -> entry.formatted(topic, QUEUES))
            .collect(joining(",", "{'topicConfigTable':{", "}}"));
    Path folder = Files.createDirectories(Machines.folder(host).resolve("store/config"));
    Files.writeString(folder.resolve("topics.json"), table.replace('\'', '"'));
  }

  private static void start(Machines machines, int host, String main, List<String> lines)
      throws Exception {
    Path config = Files.createDirectories(Machines.folder(host)).resolve("server.conf");
    machines.start(host, "org.apache.rocketmq." + main, Files.write(config, lines));
  }
}
