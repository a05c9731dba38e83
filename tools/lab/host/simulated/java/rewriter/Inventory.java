package switchlab.rewriter;

import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;

/**
 * Lists the classes, methods and other files of a build, each with a fingerprint. {@code
 * inventory.ts} defines the rows.
 */
final class Inventory {
  private final Map<String, byte[]> classes = new TreeMap<>();
  private final Map<String, Map<String, Long>> checksumsByJar = new TreeMap<>();
  private final Map<String, Integer> methodCounts = new TreeMap<>();
  private final Map<String, Integer> firstRows = new HashMap<>();

  static boolean hasRow(MethodModel method) {
    return method.code().isPresent() && !Fingerprints.isAccessor(method);
  }

  void addClass(String name, byte[] bytes, ClassModel model) {
    classes.put(name, bytes);
    methodCounts.put(name, (int) model.methods().stream().filter(Inventory::hasRow).count());
  }

  /** Adds a resource, or a class of a library. Maven's own files have the time of the build. */
  void addFile(String jar, ZipEntry entry) {
    if (entry.isDirectory() || entry.getName().startsWith("META-INF/maven/")) return;
    String library = Path.of(jar).getFileName().toString().replaceFirst("(-\\d.*)?\\.jar$", "");
    checksumsByJar
        .computeIfAbsent(library, _ -> new TreeMap<>())
        .merge(entry.getName(), entry.getCrc(), (first, later) -> first * 31 + later);
  }

  boolean isEmpty() {
    return classes.isEmpty();
  }

  /** Numbers the methods, once all classes are added. Returns the engine's index of the rows. */
  String numberRows() {
    int row = classes.size();
    for (var entry : methodCounts.entrySet()) {
      firstRows.put(entry.getKey(), row);
      row += entry.getValue();
    }
    return row + "\n" + String.join("\n", classes.keySet()).replace('/', '.');
  }

  /** The rows of a class's methods. Empty for a class of a library. */
  Map<MethodModel, Integer> rowsOf(ClassModel model) {
    Map<MethodModel, Integer> rows = new HashMap<>();
    if (firstRows.get(model.thisClass().asInternalName()) instanceof Integer first) {
      for (MethodModel method : model.methods())
        if (hasRow(method)) rows.put(method, first + rows.size());
    }
    return rows;
  }

  /** It parses the classes anew, so that it can run beside their rewriting. */
  List<String> rows() {
    List<ClassModel> models = classes.values().stream().map(ClassRewriter.FILES::parse).toList();
    Fingerprints fingerprints = new Fingerprints(models);
    List<String> rows = new ArrayList<>();
    for (ClassModel model : models)
      rows.add(row("class", nameOf(model), Fingerprints.ofDeclaration(model)));
    for (ClassModel model : models) {
      String owner = model.thisClass().asInternalName();
      for (MethodModel method : model.methods()) {
        if (!hasRow(method)) continue;
        String name = fingerprints.stableName(owner, method.methodName().stringValue());
        String signature = nameOf(model) + "." + name + method.methodType();
        rows.add(row("method", signature, fingerprints.ofCode(method)));
      }
    }
    checksumsByJar.forEach(
        (jar, checksums) -> rows.add(row("files", jar, Fingerprints.hashOf(List.of(checksums)))));
    return rows;
  }

  private static String row(String kind, String name, String fingerprint) {
    return String.join("\t", kind, name, fingerprint);
  }

  private static String nameOf(ClassModel model) {
    return model.thisClass().asInternalName().replace('/', '.');
  }
}
