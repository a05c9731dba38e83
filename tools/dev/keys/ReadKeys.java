import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints the configuration keys of the release on the class path, one tab-separated line each: class, key, type, default, whether any
 * code reads it, and enum constants. Arguments: the folder of the release's jars, then one argument per class with its comma-separated
 * alternative names.
 */
public final class ReadKeys {
  /** Getters that the release calls, as `owner.name`, and its string constants, because some fields are read by name. */
  private static final Set<String> called = new HashSet<>();

  public static void main(String[] args) throws Exception {
    List<String> words = List.of(args);
    try (Stream<Path> files = Files.list(Path.of(words.get(0)))) {
      for (Path jar : files.filter(file -> file.getFileName().toString().matches("rocketmq-.*\\.jar")).collect(Collectors.toList()))
        readCalls(jar);
    }
    for (String names : words.subList(1, words.size())) {
      for (String name : names.split(",")) {
        try {
          print(Class.forName(name));
          break;
        } catch (ClassNotFoundException | NoClassDefFoundError absent) {
          // Try the next name. The release may also lack the class, or one of its dependencies.
        } catch (InvocationTargetException failed) {
          // Skip a class whose constructor needs a missing class.
          if (!(failed.getCause() instanceof NoClassDefFoundError)) throw failed;
        }
      }
    }
  }

  /** Prints the keys of a class. As in `MixAll.properties2Object`, a key is a setter with one argument of a simple type. */
  private static void print(Class<?> type) throws Exception {
    Object defaults = type.getDeclaredConstructor().newInstance();
    TreeMap<String, String> keys = new TreeMap<>();
    Set<String> read = new HashSet<>();
    for (Method method : type.getMethods()) {
      if (!method.getName().startsWith("set") || method.getName().length() < 4 || method.getParameterCount() != 1) continue;
      String simple = method.getParameterTypes()[0].getSimpleName();
      String kind = simple.equals("Integer") ? "int" : simple.equals("String") ? simple : simple.toLowerCase();
      if (!Set.of("int", "long", "double", "float", "boolean", "String").contains(kind)) continue;
      String name = method.getName().substring(3);
      String key = name.substring(0, 1).toLowerCase() + name.substring(1);
      keys.put(key, kind);
      if (isCalled(type, "get" + name) || isCalled(type, "is" + name) || called.contains(key)) read.add(key);
    }
    for (var key : keys.entrySet()) {
      String name = key.getKey().substring(0, 1).toUpperCase() + key.getKey().substring(1);
      Field field = fieldOf(type, key.getKey(), "is" + name);
      Object value = field == null ? null : field.get(defaults);
      String enumWords = field != null && field.getType().isEnum()
          ? Stream.of(field.getType().getEnumConstants()).map(Object::toString).collect(Collectors.joining(",")) : "";
      line(type, key.getKey(), key.getValue(), value == null ? "" : value, read.contains(key.getKey()), enumWords);
    }
    for (Class<?> owner = type; owner != Object.class; owner = owner.getSuperclass())
      for (Field field : owner.getDeclaredFields())
        if (!Modifier.isStatic(field.getModifiers()) && !keys.containsKey(field.getName()))
          line(type, field.getName(), "written", "", false, "");
  }

  private static void line(Class<?> type, Object... columns) {
    System.out.println(type.getName() + "\t" + Stream.of(columns).map(Object::toString).collect(Collectors.joining("\t")));
  }

  private static Field fieldOf(Class<?> type, String... names) {
    for (Class<?> owner = type; owner != Object.class; owner = owner.getSuperclass())
      for (String name : names)
        for (Field field : owner.getDeclaredFields())
          if (field.getName().equals(name)) {
            field.setAccessible(true);
            return field;
          }
    return null;
  }

  private static boolean isCalled(Class<?> type, String getter) {
    for (Class<?> owner = type; owner != Object.class; owner = owner.getSuperclass())
      if (called.contains(owner.getName().replace('.', '/') + "." + getter)) return true;
    return false;
  }

  private static void readCalls(Path jar) throws IOException {
    try (JarFile file = new JarFile(jar.toFile())) {
      for (JarEntry entry : Collections.list(file.entries()))
        if (entry.getName().endsWith(".class"))
          try (InputStream bytes = file.getInputStream(entry)) {
            readCalls(new DataInputStream(new java.io.BufferedInputStream(bytes)));
          }
    }
  }

  /** Collects method calls from a class file's constant pool, which names every method that the class calls. */
  private static void readCalls(DataInputStream in) throws IOException {
    in.skipBytes(8);
    int count = in.readUnsignedShort();
    String[] texts = new String[count];
    int[][] pairs = new int[count][];
    int[] tags = new int[count];
    for (int i = 1; i < count; i++) {
      tags[i] = in.readUnsignedByte();
      switch (tags[i]) {
        case 1 -> texts[i] = in.readUTF();
        case 3, 4 -> in.readInt();
        case 5, 6 -> { in.readLong(); i++; }
        case 7, 8, 16, 19, 20 -> pairs[i] = new int[] {in.readUnsignedShort()};
        case 15 -> in.skipBytes(3);
        default -> pairs[i] = new int[] {in.readUnsignedShort(), in.readUnsignedShort()};
      }
    }
    for (int i = 1; i < count; i++) {
      if (tags[i] == 8) called.add(texts[pairs[i][0]]);
      if (tags[i] == 10) called.add(texts[pairs[pairs[i][0]][0]] + "." + texts[pairs[pairs[i][1]][0]]);
    }
  }
}
