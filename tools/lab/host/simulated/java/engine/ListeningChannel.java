package switchlab.engine;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;

/**
 * A listening port. As in a kernel, connections are established even while its process is paused.
 */
final class ListeningChannel extends ServerSocketChannel
    implements MemorySelector.Source, Network.Listener {
  private final String machine = Machine.current().name;
  private final MemorySelector.Watchers watchers = new MemorySelector.Watchers();
  private final Queue<Connection> backlog = new ArrayDeque<>();
  private final ServerSocket socket = new Adaptor();
  private int port;

  ListeningChannel() throws IOException {
    super(SelectorProvider.provider());
    ServerProcess.running().closeAtExit(this, this::isOpen);
  }

  @Override
  public String machine() {
    return machine;
  }

  @Override
  public void enqueue(Connection connection) {
    backlog.add(connection);
    watchers.wake();
  }

  @Override
  public MemorySelector.Watchers watchers() {
    return watchers;
  }

  @Override
  public int readyOps() {
    return backlog.isEmpty() ? 0 : SelectionKey.OP_ACCEPT;
  }

  @Override
  public ServerSocketChannel bind(SocketAddress address, int backlogLength) throws BindException {
    port = ((InetSocketAddress) address).getPort();
    Network.Listener earlier = World.current().network.listeners.put(port, this);
    if (earlier != null && earlier.isOpen()) throw new BindException("Address already in use");
    return this;
  }

  @Override
  public SocketChannel accept() {
    return backlog.isEmpty() ? null : new ConnectedChannel(backlog.remove());
  }

  @Override
  protected void implCloseSelectableChannel() {
    backlog.forEach(Connection::close);
  }

  @Override
  protected void implConfigureBlocking(boolean isBlocking) {}

  @Override
  public SocketAddress getLocalAddress() {
    return Network.addressOf(port);
  }

  @Override
  public <T> ServerSocketChannel setOption(SocketOption<T> option, T value) {
    return this;
  }

  @Override
  public <T> T getOption(SocketOption<T> option) {
    return null;
  }

  @Override
  public Set<SocketOption<?>> supportedOptions() {
    return Set.of();
  }

  @Override
  public ServerSocket socket() {
    return socket;
  }

  private final class Adaptor extends ServerSocket {
    Adaptor() throws IOException {}

    @Override
    public void bind(SocketAddress address, int backlogLength) throws BindException {
      ListeningChannel.this.bind(address, backlogLength);
    }

    @Override
    public boolean isBound() {
      return port != 0;
    }

    @Override
    public int getLocalPort() {
      return port;
    }

    @Override
    public SocketAddress getLocalSocketAddress() {
      return getLocalAddress();
    }

    @Override
    public void setReuseAddress(boolean isOn) {}
  }
}
