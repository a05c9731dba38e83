package switchlab.engine;

import com.alibaba.fastjson2.JSONObject;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/**
 * Carries the bytes of the lab's own sockets, so that its clients run unchanged. {@code sockets.ts}
 * is the other side.
 */
final class LabSockets {
  private final Map<Integer, Socket> open = new HashMap<>();
  private final ByteBuffer buffer = ByteBuffer.allocate(1 << 16);
  private int lastAcceptedId;

  private record Listener(String machine, boolean isOpen, LabSockets sockets)
      implements Network.Listener {
    @Override
    public void enqueue(Connection accepted) {
      sockets.add(--sockets.lastAcceptedId, accepted).report();
    }
  }

  void listen(int port, boolean isOpen) {
    World.current().network.listeners.put(port, new Listener("lab", isOpen, this));
  }

  /** Ignores a command for a socket whose end the lab has not seen yet. */
  void execute(JSONObject command) {
    int id = command.getIntValue("socket");
    if (command.containsKey("port"))
      add(id, Connection.dial(command.getString("from"), command.getIntValue("port")));
    else if (open.get(id) instanceof Socket socket) socket.execute(command);
  }

  private Socket add(int id, Connection end) {
    Socket socket = new Socket(id, end);
    end.onChange = socket::report;
    open.put(id, socket);
    return socket;
  }

  private final class Socket {
    private final int id;
    private final Connection end;
    private boolean isAnnounced;
    private boolean isFull;

    Socket(int id, Connection end) {
      this.id = id;
      this.end = end;
    }

    void execute(JSONObject command) {
      switch (command.getString("do")) {
        case "write" -> write(Base64.getDecoder().decode(command.getString("data")));
        case "finish" -> end.finish();
        case "throttle" -> {
          isFull = command.getBooleanValue("isFull");
          report();
        }
        default -> close();
      }
    }

    void report() {
      if (end.isEstablished && !isAnnounced)
        emit("connected").fluentPut("localPort", end.localPort).put("remotePort", end.remotePort);
      isAnnounced = end.isEstablished;
      try {
        while (!isFull && end.isReadable()) {
          int length = end.read(buffer.clear());
          if (length < 0) throw new SocketException("Connection closed");
          emit("received")
              .put(
                  "data",
                  Base64.getEncoder().encodeToString(Arrays.copyOf(buffer.array(), length)));
        }
      } catch (SocketException _) {
        emit("closed");
        close();
      }
    }

    /** Like Node, it buffers what exceeds the connection's window. */
    private void write(byte[] bytes) {
      try {
        end.write(ByteBuffer.wrap(bytes), bytes.length);
      } catch (SocketException _) {
        report();
      }
    }

    private void close() {
      open.remove(id);
      end.close();
    }

    private JSONObject emit(String kind) {
      return World.current().emitUrgently(kind).fluentPut("socket", id);
    }
  }
}
