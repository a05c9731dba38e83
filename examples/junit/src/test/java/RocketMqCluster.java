import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A RocketMQ cluster for the tests of a class, on free ports. Copy this file, and declare in the class:
 *
 * <pre>{@code @RegisterExtension static final RocketMqCluster cluster = new RocketMqCluster();}</pre>
 *
 * Install Switchlab with npm in the working directory of the tests or a parent of it, or set the environment variable SWITCHLAB to the
 * command that runs it.
 */
public final class RocketMqCluster implements BeforeAllCallback, AfterAllCallback {
  private static final String SWITCHLAB = System.getenv().getOrDefault("SWITCHLAB", "npx --no-install switchlab");
  private static final Pattern ADDRESS = Pattern.compile("\"namesrvAddr\": *\"([^\"]+)\"");

  private final List<String> options;
  private volatile String name;
  private String namesrvAddr;

  /** @param options options for {@code cluster up}, such as {@code "--target", "apache:5.5.1"} */
  public RocketMqCluster(String... options) {
    this.options = Arrays.asList(options);
  }

  /** Returns the address to pass to {@code setNamesrvAddr} of producers and consumers. */
  public String namesrvAddr() {
    if (namesrvAddr == null) throw new IllegalStateException("No cluster is up: its field must be static.");
    return namesrvAddr;
  }

  /** Kills the named server, or {@code master}, with SIGKILL. Returns its name, for use with {@link #start}. */
  public String kill(String server) throws IOException, InterruptedException {
    return run("kill", Arrays.asList(server)).split(":")[0];
  }

  /** Starts a killed server again, with its data. */
  public void start(String server) throws IOException, InterruptedException {
    run("start", Arrays.asList(server));
  }

  @Override
  public void beforeAll(ExtensionContext context) throws Exception {
    // The name is unique per project and test class, but stable, so that a run finds the cluster that a killed run left behind.
    String place = System.getProperty("user.dir") + " " + context.getRequiredTestClass().getName();
    name = "junit-" + Integer.toHexString(place.hashCode());
    Runtime.getRuntime().addShutdownHook(new Thread(this::endAfterInterrupt));
    run("down", Arrays.asList());
    List<String> json = new ArrayList<>(options);
    json.add("--json");
    Matcher address = ADDRESS.matcher(run("up", json));
    if (!address.find()) throw new IllegalStateException("The cluster has no NameServer.");
    namesrvAddr = address.group(1);
  }

  @Override
  public void afterAll(ExtensionContext context) throws Exception {
    run("down", Arrays.asList());
    name = null;
  }

  private void endAfterInterrupt() {
    try {
      if (name != null) run("down", Arrays.asList());
    } catch (IOException | InterruptedException e) {
      System.err.println(e.getMessage());
    }
  }

  private String run(String verb, List<String> args) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(Arrays.asList((SWITCHLAB + " cluster " + verb + " --name " + name).split(" ")));
    command.addAll(args);
    Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    String output;
    try (BufferedReader lines = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
      output = lines.lines().collect(Collectors.joining("\n"));
    }
    if (process.waitFor() != 0) throw new IllegalStateException(String.join(" ", command) + " has failed, see above.");
    return output;
  }
}
