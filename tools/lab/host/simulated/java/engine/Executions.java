package switchlab.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.zip.DeflaterOutputStream;
import switchlab.kernel.Scheduler;

/**
 * Counts how often a simulation enters each method of the build. {@code inventory.ts} defines the
 * rows, and reads the counts.
 */
public final class Executions {
  /** Beyond this, a count depends more on the length of a run than on its faults. */
  private static final byte MOST = 15;

  /** The number of rows, and then the class of each of the first rows. */
  private static final List<String> INDEX = readIndex();

  private static final byte[] counts = new byte[Integer.parseInt(INDEX.getFirst())];

  /** What a JVM does only once, such as a class initializer, counts for all its later runs too. */
  private static final boolean[] isLasting = new boolean[counts.length];

  private Executions() {}

  public static void enter(int row) {
    if (Scheduler.isAtomic() || !Scheduler.isSimulated()) isLasting[row] = true;
    else if (counts[row] < MOST) counts[row]++;
  }

  /** The counts since the last call, compressed and in Base64. A loaded class counts once. */
  static String take() throws IOException, ReflectiveOperationException {
    Method findLoaded = ClassLoader.class.getDeclaredMethod("findLoadedClass", String.class);
    findLoaded.setAccessible(true);
    ClassLoader loader = Executions.class.getClassLoader();
    for (int row = 0; row < INDEX.size() - 1; row++)
      isLasting[row] = isLasting[row] || findLoaded.invoke(loader, INDEX.get(row + 1)) != null;
    for (int row = 0; row < counts.length; row++)
      if (isLasting[row] && counts[row] == 0) counts[row] = 1;
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream compressed = new DeflaterOutputStream(bytes)) {
      compressed.write(counts);
    }
    Arrays.fill(counts, (byte) 0);
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  private static List<String> readIndex() {
    try (InputStream index = Executions.class.getResourceAsStream("/switchlab/rows.txt")) {
      return new String(index.readAllBytes(), UTF_8).lines().toList();
    } catch (IOException thrown) {
      throw new UncheckedIOException(thrown);
    }
  }
}
