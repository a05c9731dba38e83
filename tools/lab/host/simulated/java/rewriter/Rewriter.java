package switchlab.rewriter;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.lang.classfile.ClassModel;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import switchlab.rewriter.ClassRewriter.Level;

/**
 * Writes a jar of rewritten classes, and prints the failpoints that it has placed.
 *
 * <pre>
 * Rewriter OUTPUT                                the JDK's classes
 * Rewriter OUTPUT INVENTORY FAILPOINTS JAR...    those of a build. Spaces separate the failpoints.
 * </pre>
 */
public final class Rewriter {
  private static final List<String> KERNEL_HOOKS =
      inPackage("switchlab.kernel.", "ThreadHooks", "ClockHooks", "Monitor");
  private static final List<String> ENGINE_HOOKS =
      inPackage("switchlab.engine.", "FileHooks", "ServerHooks", "ServerLogger");

  /** The classes of the JDK that wait or read the clock. */
  private static final Pattern JDK_LIBRARY =
      Pattern.compile(
          "java/util/(Timer.*|Date|GregorianCalendar|concurrent/(?!Concurrent|CopyOn|atomic).*)"
              + "|java/time/Clock.*|sun/util/locale/provider/CalendarProviderImpl");

  /** It calls the servers' code while it holds a monitor. */
  private static final String JDK_MAP = "java/util/concurrent/ConcurrentHashMap";

  private static final Pattern SERVER =
      Pattern.compile("(org/apache/rocketmq/(?!logging|shade)|io/openmessaging/storage/).*");
  private static final Pattern LIBRARY =
      Pattern.compile(
          "(io/netty/(util|buffer|channel|bootstrap|resolver|handler/timeout)|com/google/common/(base|cache|util)"
              + "|com/github/benmanes|org/apache/commons/lang3/time|org/apache/rocketmq/logging/(org/slf4j|ch/qos/logback/classic/spi))/.*");

  /** The classes of libraries whose static fields keep threads or affect an order. */
  private static final Pattern STATEFUL =
      Pattern.compile(
          "io/netty/.*/(GlobalEventExecutor|DefaultChannelId|DefaultAddressResolverGroup)");

  private final Hooks hooks = new Hooks();
  private final StaticFields statics = new StaticFields();
  private final Inventory inventory = new Inventory();
  private final Map<String, Input> inputs = new TreeMap<>();

  private record Input(ClassModel model, Level level) {}

  private Rewriter() {}

  public static void main(String[] args) throws IOException, ClassNotFoundException {
    Rewriter rewriter = new Rewriter();
    boolean isJdk = args.length == 1;
    rewriter.hooks.add(KERNEL_HOOKS, isJdk);
    if (isJdk) rewriter.readJdk();
    else rewriter.hooks.add(ENGINE_HOOKS, true);
    for (int i = 3; i < args.length; i++) rewriter.readJar(args[i]);
    var rows = CompletableFuture.supplyAsync(rewriter.inventory::rows);
    rewriter.write(
        Path.of(args[0]),
        isJdk ? List.of() : Stream.of(args[2].split(" ")).map(Failpoint::parse).toList());
    if (!isJdk) Files.write(Path.of(args[1]), rows.join());
    for (String method : rewriter.hooks.missing()) System.err.println("missing method: " + method);
    System.exit(rewriter.hooks.missing().isEmpty() ? 0 : 1);
  }

  private void readJdk() throws IOException {
    Path base = Path.of(URI.create("jrt:/java.base"));
    try (Stream<Path> files = Files.walk(base)) {
      for (Path file : files.filter(one -> one.toString().endsWith(".class")).toList()) {
        String name = base.relativize(file).toString().replace(".class", "");
        if (JDK_LIBRARY.matcher(name).matches()) add(name, Files.readAllBytes(file), Level.LIBRARY);
        else if (name.equals(JDK_MAP)) add(name, Files.readAllBytes(file), Level.SHARED_MONITORS);
        else if (hooks.replacesIn(name.replace('/', '.')))
          add(name, Files.readAllBytes(file), Level.BODIES);
      }
    }
  }

  private void readJar(String jar) throws IOException {
    try (ZipFile zip = new ZipFile(jar)) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        String name = entry.getName().replace(".class", "");
        boolean isClass = entry.getName().endsWith(".class");
        boolean isServer = isClass && SERVER.matcher(name).matches();
        if (!isServer) inventory.addFile(jar, entry);
        if (!isClass || inputs.containsKey(name)) continue;
        if (!isServer && !LIBRARY.matcher(name).matches()) continue;
        byte[] bytes = zip.getInputStream(entry).readAllBytes();
        add(name, bytes, isServer ? Level.SERVER : Level.LIBRARY);
        if (isServer) inventory.addClass(name, bytes, inputs.get(name).model());
        if (isServer || STATEFUL.matcher(name).matches()) statics.add(inputs.get(name).model());
      }
    }
  }

  private void add(String name, byte[] bytes, Level level) {
    inputs.put(name, new Input(ClassRewriter.FILES.parse(bytes), level));
  }

  private void write(Path output, List<Failpoint> failpoints) throws IOException {
    ClassRewriter rewriter =
        new ClassRewriter(hooks, statics, inventory, failpoints, new TreeSet<>());
    try (var jar = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(output)))) {
      jar.setLevel(Deflater.BEST_SPEED);
      if (!inventory.isEmpty()) {
        jar.putNextEntry(new ZipEntry("switchlab/rows.txt"));
        jar.write(inventory.numberRows().getBytes(UTF_8));
      }
      for (var entry : inputs.entrySet()) {
        ClassModel model = entry.getValue().model();
        jar.putNextEntry(new ZipEntry(entry.getKey() + ".class"));
        jar.write(rewriter.rewrite(model, entry.getValue().level()));
        if (!statics.hasHolder(model)) continue;
        jar.putNextEntry(new ZipEntry(entry.getKey() + StaticFields.HOLDER_SUFFIX + ".class"));
        jar.write(statics.generateHolder(model));
      }
    }
    rewriter.placed().forEach(System.out::println);
  }

  private static List<String> inPackage(String prefix, String... names) {
    return Stream.of(names).map(name -> prefix + name).toList();
  }
}
