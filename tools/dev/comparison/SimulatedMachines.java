package switchlab.engine;

import static switchlab.kernel.Scheduler.MILLISECOND;

import com.alibaba.fastjson2.JSONObject;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import outages.Machines;
import outages.Outages;
import switchlab.kernel.Scheduler;

/** Runs the program of examples/outages as a process of the simulator. */
public final class SimulatedMachines implements Machines {
  private static final int WRITE_BACK_MILLIS = 29_000;
  private static final int JOURNAL_MILLIS = 4_000;

  private final SplittableRandom random = World.current().network.random.split();
  private final Set<Integer> running = new HashSet<>();

  public static void main(String[] args) throws Exception {
    Outages.run(new SimulatedMachines(), List.of(args));
    betweenThreads(Machine.current()::kill);
  }

  @Override
  public String ip(int host) {
    return "127.0.0.1";
  }

  @Override
  public void start(int host, String mainClass, Path config) throws InterruptedException {
    betweenThreads(
        () -> {
          Machine machine = machine(host);
          machine.log.file = Path.of(machine.name + ".log");
          machine.start(
              mainClass,
              List.of("-c", config.toString()),
              random.nextLong(1_000, 3_000) * MILLISECOND);
          running.add(host);
          machine.process.closeAtExit(() -> running.remove(host), () -> true);
        });
  }

  @Override
  public boolean isRunning(int host) {
    return running.contains(host);
  }

  @Override
  public void signal(int host, String name) throws InterruptedException {
    betweenThreads(
        () -> {
          switch (name) {
            case "KILL" -> machine(host).kill();
            case "TERM" -> machine(host).terminate();
            default -> machine(host).process.setPaused(name.equals("STOP"));
          }
        });
  }

  /**
   * Tracking a disk is slow, and only the time since the last write-back matters. That is up to 30
   * s for logs and queues, and up to 5 s for the other files, as for those that are rewritten on
   * ext4.
   */
  @Override
  public void expectPowerLoss(int host) throws InterruptedException {
    Disk disk = machine(host).disk;
    int ofLogs = random.nextInt(WRITE_BACK_MILLIS);
    int ofOthers = Math.min(ofLogs, random.nextInt(JOURNAL_MILLIS));
    betweenThreads(() -> disk.setTracked(true));
    Thread.sleep(ofLogs - ofOthers);
    betweenThreads(() -> disk.writeBack(true));
    Thread.sleep(ofOthers);
  }

  @Override
  public void powerOff(int host) throws InterruptedException {
    betweenThreads(
        () -> {
          machine(host).losePower(0);
          machine(host).disk.setTracked(false);
        });
  }

  @Override
  public void setCutOff(int host, boolean isCutOff) {
    for (int other : running) {
      if (other == host) continue;
      setHeld(machine(host).name, machine(other).name, isCutOff);
      setHeld(machine(other).name, machine(host).name, isCutOff);
    }
  }

  private static void setHeld(String from, String to, boolean isHeld) {
    var rule = JSONObject.of("from", from, "to", to);
    for (String effect : List.of("holdsOpen", "holdsData", "holdsClose")) rule.put(effect, true);
    World.current().network.setRule(from + " " + to, isHeld ? LinkRule.of(rule) : null);
  }

  private static Machine machine(int host) {
    return World.current().machine(Machines.folder(host).getFileName().toString());
  }

  /** A process can be started or ended only while no thread runs. */
  private static void betweenThreads(ServerProcess.Task task) throws InterruptedException {
    Scheduler.after(
        0,
        () -> {
          try {
            task.run();
          } catch (Throwable thrown) {
            Scheduler.fail(thrown);
          }
        });
    Thread.sleep(1);
  }
}
