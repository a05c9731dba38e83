package switchlab.engine;

import static switchlab.kernel.Scheduler.MILLISECOND;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import switchlab.kernel.Scheduler;

/** Presents a {@link Connection} as a socket channel. Socket options have no effect. */
final class ConnectedChannel extends SocketChannel implements MemorySelector.Source {
  private final MemorySelector.Watchers watchers = new MemorySelector.Watchers();
  private final Socket socket = new Adaptor();
  private Connection connection;
  private boolean isConnected;

  ConnectedChannel() {
    super(SelectorProvider.provider());
    ServerProcess.running().closeAtExit(this, this::isOpen);
  }

  ConnectedChannel(Connection accepted) {
    this();
    connection = accepted;
    connection.onChange = watchers::wake;
    isConnected = true;
  }

  @Override
  public MemorySelector.Watchers watchers() {
    return watchers;
  }

  @Override
  public int readyOps() {
    if (isConnected)
      return (connection.room() > 0 ? SelectionKey.OP_WRITE : 0)
          | (connection.isReadable() ? SelectionKey.OP_READ : 0);
    return connection != null && (connection.isEstablished || connection.isReset)
        ? SelectionKey.OP_CONNECT
        : 0;
  }

  @Override
  public boolean connect(SocketAddress address) {
    connection = Connection.dial(Machine.current().name, ((InetSocketAddress) address).getPort());
    connection.onChange = watchers::wake;
    return false;
  }

  @Override
  public boolean finishConnect() throws IOException {
    if (connection.isReset) throw new ConnectException("Connection refused");
    isConnected = connection.isEstablished;
    return isConnected;
  }

  @Override
  public int read(ByteBuffer into) throws IOException {
    return usable().read(into);
  }

  @Override
  public long read(ByteBuffer[] buffers, int from, int count) {
    throw MemorySockets.unsupported("A scattering read");
  }

  @Override
  public int write(ByteBuffer from) throws IOException {
    return usable().write(from, connection.room());
  }

  @Override
  public long write(ByteBuffer[] buffers, int from, int count) throws IOException {
    long total = 0;
    for (int i = from; i < from + count; i++) total += write(buffers[i]);
    return total;
  }

  @Override
  protected void implCloseSelectableChannel() {
    if (connection != null) connection.close();
  }

  @Override
  protected void implConfigureBlocking(boolean isBlocking) {}

  @Override
  public boolean isConnected() {
    return isConnected && isOpen();
  }

  @Override
  public boolean isConnectionPending() {
    return connection != null && !isConnected;
  }

  @Override
  public SocketAddress getLocalAddress() {
    return connection == null ? null : Network.addressOf(connection.localPort);
  }

  @Override
  public SocketAddress getRemoteAddress() {
    return connection == null ? null : Network.addressOf(connection.remotePort);
  }

  @Override
  public SocketChannel bind(SocketAddress address) {
    return this;
  }

  @Override
  public SocketChannel shutdownInput() {
    return this;
  }

  @Override
  public SocketChannel shutdownOutput() {
    return this;
  }

  @Override
  public <T> SocketChannel setOption(SocketOption<T> option, T value) {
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
  public Socket socket() {
    return socket;
  }

  private Connection usable() throws ClosedChannelException {
    if (!isOpen()) throw new ClosedChannelException();
    if (!isConnected) throw new NotYetConnectedException();
    return connection;
  }

  private final class Adaptor extends Socket {
    Adaptor() {
      super(Proxy.NO_PROXY);
    }

    @Override
    public void connect(SocketAddress address, int timeoutMillis) throws IOException {
      ConnectedChannel.this.connect(address);
      long end = Scheduler.now() + timeoutMillis * MILLISECOND;
      Thread thread = Thread.currentThread();
      connection.onChange = () -> LockSupport.unpark(thread);
      while (!finishConnect()) {
        if (Scheduler.now() >= end) throw new SocketTimeoutException("Connect timed out");
        LockSupport.parkNanos(end - Scheduler.now());
      }
      connection.onChange = watchers::wake;
    }

    @Override
    public SocketAddress getLocalSocketAddress() {
      return ConnectedChannel.this.getLocalAddress();
    }

    @Override
    public SocketAddress getRemoteSocketAddress() {
      return getRemoteAddress();
    }

    @Override
    public InetAddress getInetAddress() {
      return InetAddress.getLoopbackAddress();
    }

    @Override
    public int getSoLinger() {
      return -1;
    }

    @Override
    public int getSendBufferSize() {
      return 64 * 1024;
    }

    @Override
    public void setSoLinger(boolean isOn, int seconds) {}

    @Override
    public void setTcpNoDelay(boolean isOn) {}

    @Override
    public void setKeepAlive(boolean isOn) {}

    @Override
    public void setSendBufferSize(int bytes) {}

    @Override
    public void setReceiveBufferSize(int bytes) {}
  }
}
