package switchlab.rewriter;

/**
 * A location from {@code matrix/failpoints}.
 *
 * @param method {@code package.Class.method}
 * @param callee the call before which it lies, as {@code method} or {@code Class.method}. Empty for
 *     the method's entry.
 */
record Failpoint(String name, String method, String callee) {
  /** Parses the three fields, separated by commas. */
  static Failpoint parse(String text) {
    String[] fields = text.split(",", -1);
    return new Failpoint(fields[0], fields[1], fields[2]);
  }

  boolean isBefore(String call) {
    return callee.isEmpty() ? call.isEmpty() : call.endsWith("." + callee);
  }
}
