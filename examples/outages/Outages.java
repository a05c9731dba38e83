package outages;

import static outages.Tasks.*;

import java.util.*;
import java.util.stream.IntStream;

/** Puts a broker group through events, and prints one line of JSON for each. See README.md. */
public final class Outages {
  private static final String EVENT = "(master|slave)-(killed|restarted|power-loss|paused|cut-off)";
  private static final int FAULT_MS = 60_000;

  /** The period of route refreshes, registrations and client heartbeats. */
  private static final int PERIOD_MS = 30_000;

  public static void main(String[] args) {
    exitAfter(() -> run(new Namespaces(), List.of(args)));
  }

  public static void run(Machines machines, List<String> args) throws Exception {
    if (!String.join(" ", args)
        .matches(
            "(fixed|dledger|controller) [23] \\d+( topics:[1-9]\\d{2,4})?( \\w+=\\S+)*( "
                + EVENT
                + ")+"))
      throw new IllegalArgumentException(
          "Usage: fixed|dledger|controller 2|3 SEED [topics:100..99999] [KEY=VALUE]... "
              + EVENT
              + "...");
    List<Integer> hosts = IntStream.rangeClosed(1, Integer.parseInt(args.get(1))).boxed().toList();
    var admin = Group.startNameServer(machines, args.get(0).equals("controller"));
    Group group =
        new Group(
            machines,
            admin,
            "a",
            args.get(0),
            hosts,
            args.get(3).startsWith("topics:")
                ? Integer.parseInt(args.get(3).split(":")[1])
                : Group.TOPICS,
            args.stream().filter(one -> one.contains("=")).toList());
    group.start();
    say("The brokers have started.");
    Traffic traffic = new Traffic(group);
    traffic.start();
    // The first event comes when every queue is older than a minute, and has therefore been
    // flushed.
    Audit control = new Audit(group, traffic, now());
    Thread.sleep(PERIOD_MS);
    control.run();
    say("Without a fault: " + control.result());
    if (!control.isClean()) throw new IllegalStateException("The cluster fails without a fault.");
    for (String event : args.stream().filter(one -> one.matches(EVENT)).toList()) {
      Random random =
          new Random(
              new SplittableRandom(Long.parseLong(args.get(2)) + event.hashCode()).nextLong());
      // A loss must not be counted again for the next event.
      if (!measure(group, traffic, event, random)) break;
    }
  }

  private static boolean measure(Group group, Traffic traffic, String event, Random random)
      throws Exception {
    traffic.isFaultNear = true;
    Thread.sleep(random.nextInt(PERIOD_MS));
    int master = group.master();
    List<Integer> candidates =
        group.hosts().stream()
            .filter(one -> (one == master) == event.startsWith("master"))
            .toList();
    int host = candidates.get(random.nextInt(candidates.size()));
    String fault = event.split("-", 2)[1];
    if (fault.equals("power-loss")) group.machines().expectPowerLoss(host);
    traffic.peakUntil = now() + 2000;
    Thread.sleep(1000);
    say(event + " begins on host " + host + ".");
    Audit audit = new Audit(group, traffic, now());
    traffic.isFaultNear = false;
    inject(group, host, fault);
    say(event + " has ended.");
    audit.run();
    Map<String, Object> result = audit.result();
    result.put("failedOver", group.master() != master && group.master() != 0);
    System.out.println(
        "{\"event\":\""
            + event
            + "\", "
            + result.toString().replaceAll("(\\w+)=", "\"$1\":").substring(1));
    return audit.isClean();
  }

  private static void inject(Group group, int host, String fault) throws Exception {
    Machines machines = group.machines();
    switch (fault) {
      case "killed", "restarted" -> {
        machines.signal(host, fault.equals("killed") ? "KILL" : "TERM");
        // Like systemd, it kills a server that has not stopped after 90 s.
        if (!await(90, () -> !machines.isRunning(host))) machines.signal(host, "KILL");
        Thread.sleep(5000);
        group.start(host);
      }
      case "power-loss" -> {
        machines.powerOff(host);
        Thread.sleep(FAULT_MS);
        group.start(host);
      }
      case "paused" -> {
        machines.signal(host, "STOP");
        Thread.sleep(FAULT_MS);
        machines.signal(host, "CONT");
      }
      default -> {
        machines.setCutOff(host, true);
        Thread.sleep(FAULT_MS);
        machines.setCutOff(host, false);
      }
    }
  }
}
