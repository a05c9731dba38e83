package switchlab.engine;

import static switchlab.kernel.Scheduler.MILLISECOND;

import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Predicate;
import switchlab.kernel.Scheduler;

/** One end of a TCP connection. */
final class Connection {
  /** About what the socket buffers at both ends hold on Linux. */
  private static final int WINDOW = 4 << 20;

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

  /** Called when the end may have become connected, readable or writable. */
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
  private boolean isCut;

  /** The bytes that this end has sent, and its peer has not read. */
  private int unread;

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

  static Connection dial(String from, int port) {
    Network network = World.current().network;
    String owner =
        network.listeners.get(port) instanceof Network.Listener listener
            ? listener.machine()
            : null;
    Connection end = new Connection(from, owner, port, network.nextLocalPort(), port);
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
    if (into.position() > start) peer.release(into.position() - start);
    return into.position() - start;
  }

  /**
   * The number of bytes that a write may have. A broken connection has room, so that its writer
   * gets the error.
   */
  int room() {
    if (isReset) return WINDOW;
    boolean isLimited = network.bufferBytes.containsKey(peerMachine);
    int window = isLimited ? network.bufferBytes.getOrDefault(machine, WINDOW) : WINDOW;
    return Math.max(0, window - unread);
  }

  int write(ByteBuffer from, int most) throws SocketException {
    if (isReset) throw new SocketException("Broken pipe");
    int total = Math.min(from.remaining(), most);
    LinkRule slicing = slicing();
    for (int left = total; left > 0; ) {
      byte[] bytes =
          new byte
              [slicing == null
                  ? left
                  : Math.min(left, 1 + network.random.nextInt(slicing.pieceBytesMax()))];
      from.get(bytes);
      left -= bytes.length;
      if (slicing != null)
        busyUntil =
            Math.max(busyUntil, Scheduler.now())
                + 1000 * MILLISECOND * bytes.length / slicing.bytesPerSecond();
      send(Kind.DATA, ByteBuffer.wrap(bytes));
    }
    unread += total;
    return total;
  }

  void close() {
    isClosed = true;
    onChange = () -> {};
    if (peer == null) outgoing.clear();
    // A peer that waits for room would never learn that nobody reads any more.
    else if (!isReset) send(peer.room() == 0 ? Kind.RST : Kind.FIN, null);
  }

  /** Ends the sending, but not the receiving. */
  void finish() {
    if (!isReset) send(Kind.FIN, null);
  }

  /**
   * Acts like a proxy that ends this end's stream: the peer sees the end at once, and this end when
   * the link lets a close through.
   */
  void cut() {
    if (peer == null || isCut) return;
    isCut = true;
    peer.isCut = true;
    peer.isAtEnd = true;
    peer.send(Kind.FIN, null);
    peer.onChange.run();
  }

  /** Breaks this end without telling its peer. */
  void sever() {
    outgoing.clear();
    isReset = true;
    onChange.run();
  }

  /**
   * Called when the rules change. What has queued up behind a limit that is gone leaves at once.
   */
  void retransmitAfter(long nanos) {
    if (busyUntil > Scheduler.now() && slicing() == null) {
      busyUntil = 0;
      for (int count = outgoing.size(); count > 0; count--) {
        Segment segment = outgoing.remove();
        outgoing.add(new Segment(segment.kind(), segment.data(), 0));
      }
    }
    if (!outgoing.isEmpty()) Scheduler.after(nanos, this::deliver);
  }

  private void send(Kind kind, ByteBuffer data) {
    boolean isHandshake = kind == Kind.SYN || kind == Kind.ACK;
    // What a thread writes in one turn travels together.
    if (lastSent != Scheduler.now()) latency = network.latencyOf(this, isHandshake);
    lastSent = isHandshake ? -1 : Scheduler.now();
    long delay = Math.max(0, busyUntil - Scheduler.now()) + latency;
    outgoing.add(new Segment(kind, data, Scheduler.now() + delay));
    Scheduler.after(delay, this::deliver);
  }

  private void deliver() {
    if (network.isSilent(peerMachine)) return;
    while (!outgoing.isEmpty() && outgoing.peek().arrival() <= Scheduler.now()) {
      if (isHeld(outgoing.peek().kind())) return;
      Segment segment = outgoing.remove();
      if (segment.kind() == Kind.SYN) reachListener();
      else if (segment.kind() == Kind.DATA && (isCut || has(LinkRule::dropsData)))
        release(segment.data().remaining());
      else peer.receive(segment);
    }
  }

  private boolean isHeld(Kind kind) {
    return switch (kind) {
      case SYN, ACK -> has(LinkRule::holdsOpen);
      case DATA -> has(LinkRule::holdsData);
      case FIN, RST -> has(LinkRule::holdsClose);
    };
  }

  private boolean has(Predicate<LinkRule> effect) {
    return network.ruleFor(this, effect) != null;
  }

  private LinkRule slicing() {
    return network.ruleFor(this, rule -> rule.pieceBytesMax() > 0);
  }

  private void release(int bytes) {
    boolean wasFull = room() == 0;
    unread -= bytes;
    if (wasFull) onChange.run();
  }

  private void reachListener() {
    Network.Listener listener = network.listeners.get(servicePort);
    if (listener == null || !listener.isOpen() || has(LinkRule::refuses)) {
      sever();
      return;
    }
    peer = new Connection(listener.machine(), machine, servicePort, servicePort, localPort);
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
