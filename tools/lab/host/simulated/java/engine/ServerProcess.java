package switchlab.engine;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import switchlab.kernel.Scheduler;
import switchlab.kernel.SimulatedProcess;

/** One run of a server or of the clients. Its exit closes its files and sockets. */
final class ServerProcess extends SimulatedProcess {
  interface Task {
    void run() throws Throwable;
  }

  private record Resource(Closeable closer, BooleanSupplier isOpen) {}

  final Machine machine;
  final Map<String, String> properties = new HashMap<>();
  private final List<Resource> resources = new ArrayList<>();

  ServerProcess(Machine machine, SplittableRandom random) {
    super(random);
    this.machine = machine;
  }

  static ServerProcess running() {
    return (ServerProcess) current();
  }

  /**
   * Starts a thread of the simulator's own, so anything that it throws is the simulator's error.
   */
  void spawn(String name, Task task) {
    Runnable guarded =
        () -> {
          try {
            task.run();
          } catch (Throwable thrown) {
            Scheduler.fail(thrown);
          }
        };
    start(new Thread(guarded, name));
  }

  void closeAtExit(Closeable closer, BooleanSupplier isOpen) {
    resources.removeIf(resource -> !resource.isOpen().getAsBoolean());
    resources.add(new Resource(closer, isOpen));
  }

  @Override
  protected long epochMillis() {
    return World.current().epochMillis + machine.malfunctions.valueOf("clockOffsetMs");
  }

  @Override
  protected void onUncaught(Throwable thrown) {
    machine.log.add("ERROR", "Uncaught exception", null, thrown);
  }

  @Override
  protected void onExit(int status) {
    try {
      while (!resources.isEmpty()) resources.removeLast().closer().close();
    } catch (IOException thrown) {
      Scheduler.fail(thrown);
    }
    machine.log.flush();
    World.current().emitUrgently("exit").fluentPut("server", machine.name).put("status", status);
  }
}
