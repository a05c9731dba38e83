/** The environment and the output lines of a client program, as docs/programs.md specifies them. */
final class Protocol {
  static final String NAMESRV_ADDR = System.getenv("SWITCHLAB_NAMESRV_ADDR");
  static final String ENDPOINT = System.getenv("SWITCHLAB_ENDPOINT");
  static final String TOPIC = System.getenv("SWITCHLAB_TOPIC");
  static final String GROUP = System.getenv("SWITCHLAB_GROUP");

  static {
    System.out.println("{\"protocol\":1}");
  }

  private Protocol() {}

  /** Prints an event. The fields are pairs of a name and a number, a text or null. */
  static void print(String event, String id, Object... fields) {
    StringBuilder line = new StringBuilder("{\"event\":\"").append(event).append("\",\"id\":").append(json(id));
    for (int i = 0; i < fields.length; i += 2) {
      line.append(",\"").append(fields[i]).append("\":").append(json(fields[i + 1]));
    }
    System.out.println(line.append('}'));
  }

  private static String json(Object value) {
    if (!(value instanceof String)) {
      return String.valueOf(value);
    }
    StringBuilder text = new StringBuilder("\"");
    for (char c : ((String) value).toCharArray()) {
      text.append(c < ' ' || c == '"' || c == '\\' ? String.format("\\u%04x", (int) c) : String.valueOf(c));
    }
    return text.append('"').toString();
  }
}
