package switchlab.engine;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * The contents of a file at one moment. Stores preallocate files of hundreds of megabytes, so it
 * keeps only the blocks with data.
 */
final class FileImage implements Closeable {
  private static final int BLOCK = 1 << 14;
  private static final int SEEK_DATA = 3;
  private static final byte[] ZEROS = new byte[BLOCK];
  private static final byte[] BUFFER = new byte[BLOCK];

  /** Null outside Linux, where every block is read. */
  private static MethodHandle lseek;

  /** While it is open, its inode number is not used again. */
  private final RandomAccessFile file;

  private Map<Long, byte[]> blocks = Map.of();
  private long length;

  /** The image is empty until {@link #update}. */
  FileImage(Path path) throws IOException {
    file = new RandomAccessFile(path.toFile(), "rw");
  }

  /** Call it outside a simulation, which must not depend on what a JVM does only once. */
  @SuppressWarnings("restricted") // Java has no other way to find the holes of a file.
  static void prepare() {
    if (!System.getProperty("os.name").equals("Linux")) return;
    Linker linker = Linker.nativeLinker();
    lseek =
        linker.downcallHandle(
            linker.defaultLookup().findOrThrow("lseek"),
            FunctionDescriptor.of(JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_INT));
  }

  void update() throws IOException {
    blocks = read();
    updateLength();
  }

  void updateLength() throws IOException {
    length = file.length();
  }

  boolean isCurrent() throws IOException {
    return length == file.length() && blocks.equals(read());
  }

  void restore() throws IOException {
    file.setLength(0);
    for (var block : blocks.entrySet()) {
      file.seek(block.getKey());
      file.write(block.getValue());
    }
    file.setLength(length);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }

  /** An unchanged block is the same array as before. */
  private Map<Long, byte[]> read() throws IOException {
    Map<Long, byte[]> read = new TreeMap<>();
    long end = file.length();
    for (long at = 0; at >= 0 && at < end; ) {
      int size = (int) Math.min(BLOCK, end - at);
      file.seek(at);
      file.readFully(BUFFER, 0, size);
      byte[] known = blocks.getOrDefault(at, ZEROS);
      boolean isEmpty = Arrays.equals(BUFFER, 0, size, ZEROS, 0, size);
      if (!isEmpty)
        read.put(
            at,
            Arrays.equals(BUFFER, 0, size, known, 0, known.length)
                ? known
                : Arrays.copyOf(BUFFER, size));
      at = isEmpty ? nextBlockWithData(at + BLOCK) : at + BLOCK;
    }
    return read;
  }

  /** Negative if there is none. */
  private long nextBlockWithData(long from) throws IOException {
    if (lseek == null) return from;
    try {
      int descriptor = (Integer) ServerHooks.fieldOf(file.getFD(), "fd");
      return Math.floorDiv((long) lseek.invokeExact(descriptor, from, SEEK_DATA), BLOCK) * BLOCK;
    } catch (Throwable thrown) {
      throw new IOException(thrown);
    }
  }
}
