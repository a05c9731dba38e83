/** A test of one client feature: it sends messages, and records which ones are delivered. */
interface Feature {
  /** Returns once all messages are sent and the consumer is running. The consumer runs until the process exits. */
  void run(Site site, Tally tally) throws Exception;
}
