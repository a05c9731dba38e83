package switchlab.engine;

import com.alibaba.fastjson2.JSONObject;
import org.apache.rocketmq.client.ClientConfig;

/** The process of the workload, which uses the Java client of the build under test. */
final class Clients {
  private final ServerProcess process;
  private String namesrv;
  private Producer producer;

  Clients(ServerProcess process) {
    this.process = process;
  }

  void connect(String namesrv) {
    this.namesrv = namesrv;
    process.spawn("connect", () -> producer = new Producer(this::configure));
  }

  void send(JSONObject command) {
    process.spawn("send", () -> producer.send(command));
  }

  void consume(JSONObject command) {
    process.spawn(
        "consume",
        () -> {
          GroupConsumer consumer = new GroupConsumer(command);
          if (command.getBooleanValue("isPop")) consumer.pop(producer.instance());
          else consumer.push(this::configure);
        });
  }

  /** All clients share their connections, and look for a new master more often than by default. */
  private void configure(ClientConfig config) {
    config.setNamesrvAddr(namesrv);
    config.setInstanceName("workload");
    config.setPollNameServerInterval(3_000);
    config.setHeartbeatBrokerInterval(5_000);
  }
}
