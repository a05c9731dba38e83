package switchlab.engine;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import switchlab.kernel.Scheduler;

/** The host of one server, with everything that outlasts a restart. */
final class Machine {
  private static final int SIGKILL_STATUS = 137;
  private static final int SIGTERM_STATUS = 143;

  final String name;
  final Disk disk;
  final Holds holds;
  final ServerLog log = new ServerLog();
  final Malfunctions malfunctions = new Malfunctions();
  ServerProcess process;

  private final SplittableRandom random;

  Machine(String name, SplittableRandom random) {
    this.name = name;
    this.random = random;
    disk = new Disk(Path.of(name).toAbsolutePath(), random.split(), malfunctions);
    holds = new Holds(name);
  }

  static Machine current() {
    return ServerProcess.running().machine;
  }

  ServerProcess boot() {
    process = new ServerProcess(this, random.split());
    return process;
  }

  void start(String mainClass, List<String> args, long bootNanos) {
    World.current().network.endSilence(name);
    boot()
        .spawn(
            "main",
            () -> {
              ServerProcess.running().properties.put("user.home", name);
              Scheduler.delay(bootNanos);
              MethodType type = MethodType.methodType(void.class, String[].class);
              MethodHandles.lookup()
                  .findStatic(Class.forName(mainClass), "main", type)
                  .invoke(args.toArray(String[]::new));
            });
  }

  void kill() {
    if (process != null) process.kill(SIGKILL_STATUS);
  }

  void terminate() {
    process.terminate(SIGTERM_STATUS);
  }

  void losePower(int survivesOneIn) throws IOException {
    World.current().network.silence(name);
    kill();
    for (Path file : disk.loseUnwrittenData(survivesOneIn))
      log.note("The power loss reverts " + file);
  }
}
