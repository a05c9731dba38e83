package switchlab.engine;

import static switchlab.kernel.Scheduler.MICROSECOND;
import static switchlab.kernel.Scheduler.MILLISECOND;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import switchlab.kernel.Scheduler;

/**
 * The files in a machine's folder are its page cache. This class keeps what has reached the disk,
 * because it was forced or written back. Creating, renaming and deleting a file are durable at
 * once.
 */
final class Disk {
  /** Linux's default for {@code dirty_expire_centisecs}. */
  private static final long WRITE_BACK_PERIOD = 30_000 * MILLISECOND;

  /**
   * The kernel may write a file back early. One changed file in this many survives a power loss.
   */
  private static final int SURVIVES_ONE_IN = 3;

  /** The open file keeps the inode number from being used again. */
  private record Durable(RandomAccessFile file, byte[] bytes) {}

  boolean isFull;
  long flushDelay;

  private final Path folder;
  private final SplittableRandom random;
  private final Map<Object, Durable> byInode = new HashMap<>();
  private final Map<Long, Path> mappings = new HashMap<>();
  private final Set<Path> preallocated = new HashSet<>();
  private boolean isTracked;

  Disk(Path folder, SplittableRandom random) {
    this.folder = folder;
    this.random = random;
  }

  /** Begins to keep the durable contents, which only a simulation with a power loss needs. */
  void track() {
    isTracked = true;
    if (flushDelay < WRITE_BACK_PERIOD) writeBack();
    Scheduler.after(WRITE_BACK_PERIOD, this::track);
  }

  void noteMapping(long address, Path file) {
    mappings.put(address, file);
    preallocated.add(file);
  }

  Path fileMappedAt(long address) {
    return mappings.get(address);
  }

  /** Takes simulated time. A change of the delay also affects the calls that are waiting. */
  void force(Path file) throws IOException {
    long began = Scheduler.now();
    Scheduler.delay(random.nextLong(100 * MICROSECOND, 2 * MILLISECOND));
    while (Scheduler.now() - began < flushDelay) Scheduler.delay(20 * MILLISECOND);
    if (isTracked && Files.isRegularFile(file)) save(file);
  }

  void writeBack() {
    if (!isTracked) return;
    close();
    try {
      for (Path file : files()) save(file);
    } catch (IOException thrown) {
      Scheduler.fail(thrown);
    }
  }

  /** Reverts files to their durable contents, and returns them. The server must be dead. */
  List<Path> loseUnwrittenData() throws IOException {
    if (!isTracked) throw new IllegalStateException("The disk is not tracked.");
    List<Path> reverted = new ArrayList<>();
    for (Path file : files()) {
      byte[] cached = Files.readAllBytes(file);
      byte[] durable =
          byInode.get(inodeOf(file)) instanceof Durable saved ? saved.bytes() : new byte[0];
      if (preallocated.contains(file)) durable = Arrays.copyOf(durable, cached.length);
      if (Arrays.equals(cached, durable) || random.nextInt(SURVIVES_ONE_IN) == 0) continue;
      Files.write(file, durable);
      reverted.add(file);
    }
    writeBack();
    return reverted;
  }

  void close() {
    try {
      for (Durable durable : byInode.values()) durable.file().close();
    } catch (IOException thrown) {
      Scheduler.fail(thrown);
    }
    byInode.clear();
  }

  private void save(Path path) throws IOException {
    Object inode = inodeOf(path);
    Durable earlier = byInode.get(inode);
    RandomAccessFile file =
        earlier == null ? new RandomAccessFile(path.toFile(), "r") : earlier.file();
    int length = Math.toIntExact(file.length());
    byte[] bytes =
        earlier != null && earlier.bytes().length == length ? earlier.bytes() : new byte[length];
    file.seek(0);
    file.readFully(bytes);
    byInode.put(inode, new Durable(file, bytes));
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all =
        Files.find(folder, Integer.MAX_VALUE, (_, attributes) -> attributes.isRegularFile())) {
      return all.sorted().toList();
    }
  }

  private static Object inodeOf(Path file) throws IOException {
    return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
  }
}
