package switchlab.engine;

import com.alibaba.fastjson2.JSONObject;

/** A fault of the traffic from one machine to another. {@code protocol.ts} explains the fields. */
record LinkRule(
    String from,
    String to,
    int port,
    boolean refuses,
    boolean dropsData,
    boolean holdsOpen,
    boolean holdsData,
    boolean holdsClose,
    int delayMillis,
    int jitterMillis,
    int pieceBytesMax,
    int bytesPerSecond) {
  static LinkRule of(JSONObject rule) {
    return new LinkRule(
        rule.getString("from"),
        rule.getString("to"),
        rule.getIntValue("port"),
        rule.getBooleanValue("refuses"),
        rule.getBooleanValue("dropsData"),
        rule.getBooleanValue("holdsOpen"),
        rule.getBooleanValue("holdsData"),
        rule.getBooleanValue("holdsClose"),
        rule.getIntValue("delayMs"),
        rule.getIntValue("jitterMs"),
        rule.getIntValue("pieceBytesMax"),
        rule.getIntValue("bytesPerSecond"));
  }

  boolean matches(Connection end) {
    return (port == 0 || port == end.servicePort)
        && (from == null || from.equals(end.machine))
        && (to == null || to.equals(end.peerMachine));
  }
}
