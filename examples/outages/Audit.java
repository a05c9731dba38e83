package outages;

import static outages.Tasks.now;
import static outages.Traffic.*;

import java.util.*;
import java.util.stream.*;

/** What one event has cost the clients. */
final class Audit {
  /**
   * The limit for a recovery, and then for deliveries. It covers several transaction checks and POP
   * redeliveries.
   */
  private static final int PATIENCE_SECONDS = 300;

  private final Group group;
  private final Traffic traffic;
  private final long began;
  private final Set<String> unreadable = new HashSet<>();
  private List<Ack> expected = List.of();
  private boolean isRecovered;

  /** Null if no master could be read. */
  private Map<String, Long> lost;

  Audit(Group group, Traffic traffic, long began) {
    this.group = group;
    this.traffic = traffic;
    this.began = began;
  }

  /** Call it when the fault has ended. */
  void run() throws Exception {
    Tasks.await(PATIENCE_SECONDS, this::isHealthy);
    expected = List.copyOf(traffic.acks);
    // A message becomes readable shortly after its acknowledgement.
    Thread.sleep(1000);
    if (!Tasks.await(30, this::readMaster)) return;
    Tasks.say(
        "Awaiting deliveries: "
            + undelivered().collect(Collectors.groupingBy(Ack::topic, Collectors.counting())));
    Tasks.await(PATIENCE_SECONDS, () -> undelivered().findAny().isEmpty());
    if (!unreadable.isEmpty()) Tasks.await(30, this::readMaster);
    lost.put("skipped", undelivered().filter(ack -> ack.topic().equals(ORDINARY)).count());
    for (String kind : OTHER_KINDS)
      lost.put(kind, undelivered().filter(ack -> ack.topic().equals(kind)).count());
    isRecovered = Tasks.await(30, this::isHealthy);
  }

  boolean isClean() {
    return isRecovered && lost.values().stream().allMatch(count -> count == 0);
  }

  Map<String, Object> result() {
    List<Long> writes =
        IntStream.range(0, PRODUCERS).mapToObj(id -> longestGap(writes(id))).toList();
    Map<String, Long> stops = new LinkedHashMap<>();
    stops.put("writes", writes.contains(null) ? null : Collections.max(writes));
    stops.put("deliveries", longestGap(deliveries()));
    stops.put("backlog", longestGap(traffic.backlogReads.stream()));
    Map<String, Object> result = new LinkedHashMap<>();
    result.put("checked", expected.size());
    result.put("recovered", isRecovered);
    result.put("lost", lost);
    result.put("stopMs", stops);
    return result;
  }

  private boolean isHealthy() throws Exception {
    return group.isInSync()
        && IntStream.range(0, PRODUCERS).allMatch(id -> longestGap(writes(id)) != null)
        && longestGap(deliveries()) != null
        && longestGap(traffic.backlogReads.stream()) != null;
  }

  private boolean readMaster() throws Exception {
    if (group.master() == 0) return false;
    Set<String> topics =
        group
            .admin()
            .getAllTopicConfig(group.address(group.master()), 10_000)
            .getTopicConfigTable()
            .keySet();
    Set<String> found =
        traffic.readAll(
            Stream.concat(BACKLOG.stream(), Stream.of(ORDINARY)).filter(topics::contains).toList());
    unreadable.clear();
    for (Ack ack : expected)
      if (!OTHER_KINDS.contains(ack.topic()) && !found.contains(ack.key()))
        unreadable.add(ack.key());
    lost = new LinkedHashMap<>();
    List<String> created = Group.oldTopics(group.topics());
    lost.put("topics", created.stream().filter(topic -> !topics.contains(topic)).count());
    lost.put(ORDINARY, (long) unreadable.size());
    return true;
  }

  private Stream<Ack> undelivered() {
    return expected.stream()
        .filter(ack -> ack.topic().equals(ORDINARY) || OTHER_KINDS.contains(ack.topic()))
        .filter(
            ack -> !traffic.delivered.containsKey(ack.key()) && !unreadable.contains(ack.key()));
  }

  /** An acknowledgement of a message that is then lost does not end an outage. */
  private Stream<Long> writes(int producer) {
    return ordinary()
        .filter(ack -> ack.producer() == producer && !unreadable.contains(ack.key()))
        .map(Ack::at);
  }

  private Stream<Long> deliveries() {
    return ordinary().map(ack -> traffic.delivered.get(ack.key())).filter(Objects::nonNull);
  }

  private Stream<Ack> ordinary() {
    return traffic.acks.stream().filter(ack -> ack.topic().equals(ORDINARY));
  }

  /** The longest time without a success since the event began. Null if there is still none. */
  private Long longestGap(Stream<Long> successes) {
    long last = began;
    long longest = 0;
    for (long at : successes.filter(one -> one > began).sorted().toList()) {
      longest = Math.max(longest, at - last);
      last = at;
    }
    return now() - last > 3000 ? null : longest;
  }
}
