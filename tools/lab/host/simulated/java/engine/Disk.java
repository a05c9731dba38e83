package switchlab.engine;

import static switchlab.kernel.Scheduler.MICROSECOND;
import static switchlab.kernel.Scheduler.MILLISECOND;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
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

  /** Logs and queues are named by their first offset. */
  private static final Pattern SEGMENT = Pattern.compile("\\d{20}");

  private final Malfunctions malfunctions;
  private final Path folder;
  private final SplittableRandom random;
  private final Map<Object, FileImage> byInode = new HashMap<>();
  private final Map<Long, Path> mappings = new HashMap<>();
  private final Set<Path> preallocated = new HashSet<>();
  private boolean isTracked;

  Disk(Path folder, SplittableRandom random, Malfunctions malfunctions) {
    this.malfunctions = malfunctions;
    this.folder = folder;
    this.random = random;
  }

  /** Begins to keep the durable contents, which only a simulation with a power loss needs. */
  void track() {
    isTracked = true;
    if (flushDelay() < WRITE_BACK_PERIOD) writeBack(false);
    Scheduler.after(WRITE_BACK_PERIOD, this::track);
  }

  /** Unlike {@link #track}, it writes back only now. */
  void setTracked(boolean tracked) {
    isTracked = tracked;
    close();
    writeBack(false);
  }

  void noteMapping(long address, Path file) throws IOException {
    mappings.put(address, file);
    preallocated.add(file.toRealPath());
  }

  Path fileMappedAt(long address) {
    if (!mappings.containsKey(address)) FileHooks.rejectUnknown("force on a part of a mapping");
    return mappings.get(address);
  }

  /**
   * Takes simulated time. The delay is for logs and queues, as on the real host, and a change of it
   * also affects the calls that are waiting.
   */
  void force(Path file) throws IOException {
    long began = Scheduler.now();
    Scheduler.delay(random.nextLong(100 * MICROSECOND, 2 * MILLISECOND));
    while (Scheduler.now() - began < flushDelay() && isLog(file)) Scheduler.delay(20 * MILLISECOND);
    if (isTracked && Files.isRegularFile(file)) imageOf(file).update();
  }

  void writeBack(boolean sparesLogs) {
    if (!isTracked) return;
    if (!sparesLogs) close();
    try {
      for (Path file : files()) {
        if (!sparesLogs || !isLog(file)) imageOf(file).update();
      }
    } catch (IOException thrown) {
      Scheduler.fail(thrown);
    }
  }

  /**
   * Reverts files to their durable contents, and returns them. The server must be dead.
   *
   * @param survivesOneIn one changed file in this many was written back early, or none for 0
   */
  List<Path> loseUnwrittenData(int survivesOneIn) throws IOException {
    if (!isTracked) throw new IllegalStateException("The disk is not tracked.");
    List<Path> reverted = new ArrayList<>();
    for (Path file : files()) {
      FileImage durable = imageOf(file);
      if (preallocated.contains(file)) durable.updateLength();
      if (durable.isCurrent() || (survivesOneIn > 0 && random.nextInt(survivesOneIn) == 0))
        continue;
      durable.restore();
      reverted.add(folder.getParent().relativize(file));
    }
    writeBack(false);
    return reverted;
  }

  void close() {
    try {
      for (FileImage durable : byInode.values()) durable.close();
    } catch (IOException thrown) {
      Scheduler.fail(thrown);
    }
    byInode.clear();
  }

  private FileImage imageOf(Path file) throws IOException {
    Object inode = inodeOf(file);
    if (!byInode.containsKey(inode)) byInode.put(inode, new FileImage(file));
    return byInode.get(inode);
  }

  private List<Path> files() throws IOException {
    if (!Files.exists(folder)) return List.of();
    try (Stream<Path> all =
        Files.find(folder, Integer.MAX_VALUE, (_, attributes) -> attributes.isRegularFile())) {
      return all.sorted().toList();
    }
  }

  private static boolean isLog(Path file) {
    return SEGMENT.matcher(file.getFileName().toString()).matches();
  }

  private static Object inodeOf(Path file) throws IOException {
    return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
  }

  private long flushDelay() {
    return malfunctions.valueOf("flushDelayMs") * MILLISECOND;
  }
}
