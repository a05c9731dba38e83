package switchlab.engine;

import static switchlab.kernel.Scheduler.MILLISECOND;

import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import switchlab.kernel.Scheduler;

/** All state of one simulation. */
final class World {
  private static World current;

  final long epochMillis;
  final Network network;
  final LabSockets sockets = new LabSockets();
  final Clients clients;

  private final long seed;
  private final Map<String, Machine> machines = new TreeMap<>();
  private JSONArray events = new JSONArray();
  private boolean isReportDue;

  private World(long seed, long epochMillis) {
    this.seed = seed;
    this.epochMillis = epochMillis;
    network = new Network(randomFor("network"));
    clients = new Clients(machine("clients").boot());
  }

  static World current() {
    return current;
  }

  static void begin(long seed, long epochMillis) {
    Scheduler.reset();
    current = new World(seed, epochMillis);
  }

  void end() {
    for (Machine machine : machines.values()) {
      machine.kill();
      machine.log.flush();
      machine.disk.close();
    }
  }

  Machine machine(String name) {
    return machines.computeIfAbsent(name, _ -> new Machine(name, randomFor(name)));
  }

  /** Adds an event to the next answer. The caller adds its fields. */
  JSONObject emit(String kind) {
    JSONObject event = JSONObject.of("kind", kind, "atMs", nowMillis());
    events.add(event);
    return event;
  }

  /**
   * Also ends the step early. The short delay lets one answer carry the responses to parallel
   * requests.
   */
  JSONObject emitUrgently(String kind) {
    if (!isReportDue) Scheduler.after(2 * MILLISECOND, Scheduler::interrupt);
    isReportDue = true;
    return emit(kind);
  }

  JSONArray takeEvents() {
    JSONArray taken = events;
    events = new JSONArray();
    isReportDue = false;
    return taken;
  }

  long nowMillis() {
    return epochMillis + Scheduler.now() / MILLISECOND;
  }

  private SplittableRandom randomFor(String name) {
    return new SplittableRandom(seed ^ ((long) name.hashCode() << 32));
  }
}
