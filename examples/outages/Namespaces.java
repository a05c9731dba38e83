package outages;

import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.*;

/**
 * One network namespace for each server. They share a kernel, so a power loss keeps unflushed data.
 */
final class Namespaces implements Machines {
  private static final int CLIENTS = NAMESRV + 1;
  private static final int NOBODY = 99;

  private final Map<Integer, Process> servers = new HashMap<>();
  private final Set<Integer> powered = new TreeSet<>();

  Namespaces() throws Exception {
    if (ProcessHandle.current().pid() != 1)
      throw new IllegalStateException(
          "Start this program with run.sh, which keeps it off the host's network.");
    shell("mount -t tmpfs none /run; ip netns attach host%d 1", CLIENTS);
    shell("ip link add eth0 type bridge");
    configure(CLIENTS);
  }

  @Override
  public String ip(int host) {
    return "10.77.0." + host;
  }

  @Override
  public void start(int host, String mainClass, Path config) throws Exception {
    if (powered.add(host)) {
      shell(
          "ip netns add host%d; ip link add port%<d type veth peer name eth0 netns host%<d", host);
      shell("ip link set port%d master eth0 up", host);
      configure(host);
    }
    Path home = Machines.folder(host);
    List<String> command = new ArrayList<>(List.of("nsenter", "--net=/run/netns/host" + host));
    command.addAll(
        List.of(
            "java", "-Xmx1g", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"));
    for (String part : List.of("java.nio", "sun.nio.ch", "java.lang", "jdk.internal.ref"))
      command.add("--add-opens=java.base/" + part + "=ALL-UNNAMED");
    for (String key : List.of("user.home", "rocketmq.home.dir", "java.io.tmpdir"))
      command.add("-D" + key + "=" + home);
    command.addAll(
        List.of("-Djdk.net.hosts.file=hosts", "-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(mainClass, "-c", config.toString()));
    Redirect log = Redirect.appendTo(home.resolve("out.log").toFile());
    servers.put(
        host, new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log).start());
  }

  @Override
  public boolean isRunning(int host) {
    return servers.get(host).isAlive();
  }

  @Override
  public void signal(int host, String name) throws Exception {
    shell("kill -%s %d", name, servers.get(host).pid());
  }

  /** The next start gets a new namespace, which knows none of the old connections. */
  @Override
  public void powerOff(int host) throws Exception {
    signal(host, "STOP");
    shell("ip link del port%d; ip netns del host%<d", host);
    signal(host, "KILL");
    powered.remove(host);
  }

  /** Frames for a hardware address that nobody has vanish without an error. */
  @Override
  public void setCutOff(int host, boolean isCutOff) throws Exception {
    for (int other : powered) {
      if (other == host) continue;
      direct(host, other, isCutOff ? NOBODY : other);
      direct(other, host, isCutOff ? NOBODY : host);
    }
  }

  private void configure(int host) throws Exception {
    shell(
        "ip -n host%d link set lo up; ip -n host%<d link set eth0 address 02:00:00:00:00:%<02d up",
        host);
    shell("ip -n host%d addr add %s/24 dev eth0", host, ip(host));
    for (int other = 1; other <= CLIENTS; other++) direct(host, other, other);
  }

  private void direct(int from, int to, int receiver) throws Exception {
    shell(
        "ip -n host%d neigh replace %s lladdr 02:00:00:00:00:%02d dev eth0",
        from, ip(to), receiver);
  }

  private static void shell(String format, Object... values) throws Exception {
    String command = format.formatted(values);
    if (new ProcessBuilder("sh", "-ec", command).inheritIO().start().waitFor() != 0)
      throw new IllegalStateException("This command failed: " + command);
  }
}
