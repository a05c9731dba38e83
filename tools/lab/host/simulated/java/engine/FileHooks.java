package switchlab.engine;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import sun.nio.ch.DirectBuffer;
import switchlab.kernel.ClockHooks;
import switchlab.kernel.Redirects;
import switchlab.kernel.Scheduler;

/** Servers use real files. These hooks tell the {@link Disk} what it cannot see in them. */
public final class FileHooks {
  private static final long DISK_BYTES = 1L << 40;

  private FileHooks() {}

  @Redirects("java.io.RandomAccessFile.getChannel")
  public static FileChannel channelOf(RandomAccessFile file) {
    FileChannel channel = file.getChannel();
    ServerProcess.running().closeAtExit(file, channel::isOpen);
    return channel;
  }

  @Redirects("java.nio.channels.FileChannel.map")
  public static MappedByteBuffer map(
      FileChannel channel, FileChannel.MapMode mode, long from, long size)
      throws IOException, ReflectiveOperationException {
    MappedByteBuffer buffer = freedAtExit(channel.map(mode, from, size));
    Machine.current().disk.noteMapping(((DirectBuffer) buffer).address(), pathOf(channel));
    return buffer;
  }

  @Redirects("java.nio.ByteBuffer.allocateDirect")
  public static ByteBuffer allocateDirect(int capacity) {
    return freedAtExit(ByteBuffer.allocateDirect(capacity));
  }

  @Redirects("java.nio.MappedByteBuffer.force")
  public static MappedByteBuffer force(MappedByteBuffer buffer) throws IOException {
    Disk disk = Machine.current().disk;
    disk.force(disk.fileMappedAt(((DirectBuffer) buffer).address()));
    return buffer;
  }

  @Redirects("java.nio.channels.FileChannel.force")
  public static void force(FileChannel channel, boolean withMetadata)
      throws IOException, ReflectiveOperationException {
    if (!channel.isOpen()) throw new ClosedChannelException();
    Machine.current().disk.force(pathOf(channel));
  }

  /** The disk would lose what such a call has made durable, and the server would get the blame. */
  public static void rejectUnknown(String call) {
    throw Scheduler.fail(
        new UnsupportedOperationException(
            "The simulated disk does not know " + call + ". Run this build on real processes."));
  }

  /** Called with the mode of each new {@link RandomAccessFile}. */
  public static void checkMode(String mode) {
    if (mode.length() > "rw".length()) rejectUnknown("the file mode " + mode);
  }

  /** A file counts as new, unless the lab has backdated it to let it expire. */
  @Redirects("java.io.File.lastModified")
  public static long lastModified(File file) {
    return Math.min(file.lastModified(), ClockHooks.currentTimeMillis());
  }

  /** The real order depends on the file system. */
  @Redirects("java.io.File.listFiles")
  public static File[] listFiles(File folder) {
    File[] files = folder.listFiles();
    if (files != null) Arrays.sort(files);
    return files;
  }

  @Redirects("java.io.File.getTotalSpace")
  public static long totalSpace(File file) {
    return DISK_BYTES;
  }

  @Redirects({"java.io.File.getFreeSpace", "java.io.File.getUsableSpace"})
  public static long freeSpace(File file) {
    return Machine.current().malfunctions.valueOf("fullDisk") > 0 ? 0 : DISK_BYTES / 10 * 9;
  }

  private static <T extends ByteBuffer> T freedAtExit(T buffer) {
    if (buffer.capacity() > 0)
      ServerProcess.running()
          .closeAtExit(() -> ((DirectBuffer) buffer).cleaner().clean(), () -> true);
    return buffer;
  }

  private static Path pathOf(FileChannel channel) throws ReflectiveOperationException {
    return Path.of((String) ServerHooks.fieldOf(channel, "path")).normalize();
  }
}
