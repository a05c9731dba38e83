package switchlab.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.alibaba.fastjson2.JSONObject;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyRemotingClient;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.SerializeType;

/** Sends the lab's own requests over the simulated network. */
final class Operator {
  private static final long TIMEOUT_MILLIS = 3_000;

  private final ServerProcess process;

  /** Each check reads the same messages again, so a body is reported only the first time. */
  private final Map<String, Integer> bodyNumbers = new HashMap<>();

  /**
   * A client connects to one server at a time, so a silent server would delay requests to others.
   */
  private final Map<String, NettyRemotingClient> clients = new HashMap<>();

  Operator(ServerProcess process) {
    this.process = process;
  }

  void request(JSONObject command) {
    process.spawn(
        "request",
        () -> {
          RemotingCommand response = invoke(command);
          World world = World.current();
          JSONObject event =
              command.getBooleanValue("isUrgent")
                  ? world.emitUrgently("response")
                  : world.emit("response");
          event.put("id", command.get("id"));
          if (response == null) return;
          event
              .fluentPut("code", response.getCode())
              .fluentPut("remark", response.getRemark())
              .put("fields", response.getExtFields());
          if (response.getBody() != null) addBody(event, response.getBody());
        });
  }

  /** Null if there is no response. */
  private RemotingCommand invoke(JSONObject command) throws InterruptedException {
    RemotingCommand request =
        RemotingCommand.createRequestCommand(command.getIntValue("code"), null);
    request.setSerializeTypeCurrentRPC(SerializeType.ROCKETMQ);
    command
        .getJSONObject("fields")
        .forEach((key, value) -> request.addExtField(key, value.toString()));
    if (command.containsKey("body"))
      request.setBody(command.getString("body").getBytes(ISO_8859_1));
    String address = command.getString("address");
    try {
      return clientFor(address).invokeSync(address, request, TIMEOUT_MILLIS);
    } catch (RemotingException _) {
      return null;
    }
  }

  private NettyRemotingClient clientFor(String address) {
    if (!clients.containsKey(address)) {
      NettyRemotingClient client = new NettyRemotingClient(new NettyClientConfig());
      client.start();
      clients.put(address, client);
    }
    return clients.get(address);
  }

  private void addBody(JSONObject event, byte[] body) {
    int next = bodyNumbers.size();
    Integer known = bodyNumbers.putIfAbsent(new String(body, ISO_8859_1), next);
    event.put("bodyNumber", known == null ? next : known);
    if (known == null) event.put("body", Base64.getEncoder().encodeToString(body));
  }
}
