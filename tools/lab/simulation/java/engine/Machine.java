package switchlab.engine;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;

/** The host of one server, with everything that outlasts a restart. */
final class Machine {
  private static final int SIGKILL_STATUS = 137;
  private static final int SIGTERM_STATUS = 143;

  final String name;
  final Disk disk;
  final Holds holds;
  final ServerLog log = new ServerLog();
  ServerProcess process;
  long clockOffsetMillis;

  private final SplittableRandom random;

  Machine(String name, SplittableRandom random) {
    this.name = name;
    this.random = random;
    disk = new Disk(Path.of(name), random.split());
    holds = new Holds(name);
  }

  static Machine current() {
    return ServerProcess.running().machine;
  }

  ServerProcess boot() {
    process = new ServerProcess(this, random.split());
    return process;
  }

  void start(String mainClass, List<String> args) {
    boot()
        .spawn(
            "main",
            () -> {
              MethodType type = MethodType.methodType(void.class, String[].class);
              MethodHandles.lookup()
                  .findStatic(Class.forName(mainClass), "main", type)
                  .invoke(args.toArray(String[]::new));
              World.current().emitUrgently("serves").put("server", name);
            });
  }

  void kill() {
    if (process != null) process.kill(SIGKILL_STATUS);
  }

  void terminate() {
    process.terminate(SIGTERM_STATUS);
  }

  /** If it is silent, its peers see no connection close. */
  void losePower(boolean isSilent) throws IOException {
    if (isSilent) World.current().network.sever(LinkRule.allOf(name));
    kill();
    for (Path file : disk.loseUnwrittenData()) log.note("The power loss reverts " + file);
  }
}
