package switchlab.engine;

import java.io.IOException;
import java.net.ProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import switchlab.kernel.Scheduler;

/** The JVM's provider of channels, so that Netty and the replication service run unchanged. */
public final class MemorySockets extends SelectorProvider {
  static RuntimeException unsupported(String what) {
    return Scheduler.fail(new UnsupportedOperationException(what + " is not simulated."));
  }

  @Override
  public AbstractSelector openSelector() {
    return new MemorySelector();
  }

  @Override
  public ServerSocketChannel openServerSocketChannel() throws IOException {
    return new ListeningChannel();
  }

  @Override
  public SocketChannel openSocketChannel() {
    return new ConnectedChannel();
  }

  @Override
  public DatagramChannel openDatagramChannel() {
    throw unsupported("UDP");
  }

  @Override
  public DatagramChannel openDatagramChannel(ProtocolFamily family) {
    throw unsupported("UDP");
  }

  @Override
  public Pipe openPipe() {
    throw unsupported("A pipe");
  }
}
