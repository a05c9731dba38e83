package switchlab.engine;

import static switchlab.kernel.Scheduler.MILLISECOND;

import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import switchlab.kernel.Scheduler;

/** One end of a TCP connection. Its buffers are unbounded. */
final class Connection {
  private enum Kind {
    SYN,
    ACK,
    DATA,
    FIN,
    RST
  }

  private record Segment(Kind kind, ByteBuffer data, long arrival) {}

  final String machine;
  final String peerMachine;

  /** The listening port, by which rules tell kinds of connections apart. */
  final int servicePort;

  final int localPort;
  final int remotePort;

  /** Called when the end may have become connected or readable. */
  Runnable onChange = () -> {};

  boolean isEstablished;
  boolean isReset;

  private final Network network = World.current().network;
  private final Queue<Segment> outgoing = new ArrayDeque<>(2);
  private final Queue<ByteBuffer> incoming = new ArrayDeque<>(2);
  private Connection peer;
  private long busyUntil;
  private long lastSent = -1;
  private long latency;
  private boolean isAtEnd;
  private boolean isClosed;

  private Connection(
      String machine, String peerMachine, int servicePort, int localPort, int remotePort) {
    this.machine = machine;
    this.peerMachine = peerMachine;
    this.servicePort = servicePort;
    this.localPort = localPort;
    this.remotePort = remotePort;
    network.connections.removeIf(Connection::isFinished);
    network.connections.add(this);
  }

  static Connection dial(int port) {
    Network network = World.current().network;
    String owner =
        network.listeners.get(port) instanceof ListeningChannel listener ? listener.machine : null;
    Connection end =
        new Connection(Machine.current().name, owner, port, network.nextLocalPort(), port);
    end.send(Kind.SYN, null);
    return end;
  }

  boolean isReadable() {
    return !incoming.isEmpty() || isAtEnd || isReset;
  }

  int read(ByteBuffer into) throws SocketException {
    if (incoming.isEmpty() && isAtEnd) return -1;
    if (incoming.isEmpty() && isReset) throw new SocketException("Connection reset");
    int start = into.position();
    while (into.hasRemaining() && !incoming.isEmpty()) {
      ByteBuffer first = incoming.peek();
      int length = Math.min(first.remaining(), into.remaining());
      into.put(first.array(), first.position(), length);
      if (!first.position(first.position() + length).hasRemaining()) incoming.remove();
    }
    return into.position() - start;
  }

  /** A link with a limited rate also splits the bytes at random places. */
  int write(ByteBuffer from) throws SocketException {
    if (isReset) throw new SocketException("Broken pipe");
    int total = from.remaining();
    int rate = network.bytesPerSecondOf(this);
    while (from.hasRemaining()) {
      int length = rate == 0 ? total : 1 + network.random.nextInt(total / 2 + 1);
      byte[] bytes = new byte[Math.min(length, from.remaining())];
      from.get(bytes);
      if (rate > 0)
        busyUntil = Math.max(busyUntil, Scheduler.now()) + 1000 * MILLISECOND * bytes.length / rate;
      send(Kind.DATA, ByteBuffer.wrap(bytes));
    }
    return total;
  }

  void close() {
    isClosed = true;
    onChange = () -> {};
    if (peer == null) outgoing.clear();
    else if (!isReset) send(Kind.FIN, null);
  }

  void sever() {
    outgoing.clear();
    isReset = true;
    onChange.run();
  }

  /**
   * Called when the rules change. What has queued up behind a limit that is gone leaves at once.
   */
  void retransmitAfter(long nanos) {
    if (busyUntil > Scheduler.now() && network.bytesPerSecondOf(this) == 0) {
      busyUntil = 0;
      for (int count = outgoing.size(); count > 0; count--) {
        Segment segment = outgoing.remove();
        outgoing.add(new Segment(segment.kind(), segment.data(), 0));
      }
    }
    if (!outgoing.isEmpty()) Scheduler.after(nanos, this::deliver);
  }

  private void send(Kind kind, ByteBuffer data) {
    // What a thread writes in one turn travels together.
    if (lastSent != Scheduler.now()) latency = network.latencyOf(this);
    lastSent = Scheduler.now();
    long delay = Math.max(0, busyUntil - Scheduler.now()) + latency;
    outgoing.add(new Segment(kind, data, Scheduler.now() + delay));
    Scheduler.after(delay, this::deliver);
  }

  private void deliver() {
    if (network.isStalled(this)) return;
    while (!outgoing.isEmpty() && outgoing.peek().arrival() <= Scheduler.now()) {
      Segment segment = outgoing.remove();
      if (segment.kind() == Kind.SYN) reachListener();
      else peer.receive(segment);
    }
  }

  private void reachListener() {
    ListeningChannel listener = network.listeners.get(servicePort);
    if (listener == null || !listener.isOpen()) {
      sever();
      return;
    }
    peer = new Connection(listener.machine, machine, servicePort, servicePort, localPort);
    peer.peer = this;
    peer.isEstablished = true;
    peer.send(Kind.ACK, null);
    listener.enqueue(peer);
  }

  private void receive(Segment segment) {
    if (isClosed || isReset) {
      if (segment.kind() == Kind.DATA) send(Kind.RST, null);
      return;
    }
    switch (segment.kind()) {
      case SYN, ACK -> isEstablished = true;
      case DATA -> incoming.add(segment.data());
      case FIN -> isAtEnd = true;
      case RST -> isReset = true;
    }
    onChange.run();
  }

  private boolean isFinished() {
    return isClosed && (peer == null || peer.isClosed);
  }
}
