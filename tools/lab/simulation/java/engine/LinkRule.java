package switchlab.engine;

import com.alibaba.fastjson2.JSONObject;
import java.util.List;

/** A fault of the traffic from some machines to others. A list that is null matches everything. */
record LinkRule(
    List<String> from,
    List<String> to,
    List<Integer> ports,
    boolean isStalled,
    int delayMillis,
    int jitterMillis,
    int bytesPerSecond) {
  static LinkRule of(JSONObject rule) {
    return new LinkRule(
        rule.getList("from", String.class),
        rule.getList("to", String.class),
        rule.getList("ports", Integer.class),
        rule.getBooleanValue("isStalled"),
        rule.getIntValue("delayMs"),
        rule.getIntValue("jitterMs"),
        rule.getIntValue("bytesPerSecond"));
  }

  static LinkRule allOf(String machine) {
    return new LinkRule(List.of(machine), null, null, false, 0, 0, 0);
  }

  boolean matches(Connection end) {
    return has(from, end.machine) && has(to, end.peerMachine) && has(ports, end.servicePort);
  }

  private static <T> boolean has(List<T> list, T value) {
    return list == null || (value != null && list.contains(value));
  }
}
