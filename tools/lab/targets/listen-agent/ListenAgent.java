import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes every server socket that would listen on all interfaces listen on the address in the agent's argument.
 *
 * <p>It redefines a few classes once. A class file transformer would see every class, and so undo most of the gain of a
 * class-data archive. After a change, rebuild the jar with tools/dev/package/build-listen-agent.ts.
 */
public final class ListenAgent {
  private static final String WITH_BACKLOG = "(Ljava/net/SocketAddress;I)";
  private static final String NETTY_EPOLL = "io.netty.channel.epoll.EpollServerSocketChannel";

  /** The class, name and parameters of each method that binds a server socket. jRaft uses Netty's native transport. */
  private static final String[][] BIND_METHODS = {
    {"sun.nio.ch.ServerSocketChannelImpl", "bind", WITH_BACKLOG},
    {"java.net.ServerSocket", "bind", WITH_BACKLOG},
    {NETTY_EPOLL, "doBind", "(Ljava/net/SocketAddress;)"},
    {"io.grpc.netty.shaded." + NETTY_EPOLL, "doBind", "(Ljava/net/SocketAddress;)"},
  };

  /** An exception ends the JVM before the server starts. */
  public static void premain(String address, Instrumentation instrumentation) throws Exception {
    List<ClassDefinition> changed = new ArrayList<>();
    for (String[] method : BIND_METHODS) {
      try (InputStream classFile = ClassLoader.getSystemResourceAsStream(method[0].replace('.', '/') + ".class")) {
        // Not every server has Netty.
        if (classFile == null) continue;
        Class<?> owner = Class.forName(method[0], false, ClassLoader.getSystemClassLoader());
        byte[] rewritten = new BindRewriter(readAll(classFile)).rewrite(method[1], method[2], address);
        changed.add(new ClassDefinition(owner, rewritten));
      }
    }
    instrumentation.redefineClasses(changed.toArray(new ClassDefinition[0]));
  }

  private static byte[] readAll(InputStream input) throws IOException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    byte[] buffer = new byte[8192];
    for (int count = input.read(buffer); count >= 0; count = input.read(buffer)) all.write(buffer, 0, count);
    return all.toByteArray();
  }
}
