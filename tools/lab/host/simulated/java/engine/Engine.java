package switchlab.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static switchlab.kernel.Scheduler.MILLISECOND;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import switchlab.kernel.Scheduler;

/**
 * The simulator's main loop. It reads a line of commands, advances the clock, and answers with a
 * line of events. {@code protocol.ts} defines both. Any error ends the JVM.
 */
public final class Engine {
  private Engine() {}

  public static void main(String[] args) {
    try {
      prepare();
      serve();
      Runtime.getRuntime().halt(0);
    } catch (Throwable thrown) {
      thrown.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
  }

  private static void prepare() throws IOException, ClassNotFoundException {
    System.setOut(ServerLog.capturing(System.err));
    System.setErr(ServerLog.capturing(System.err));
    // Both start a helper thread of the JDK, which must be a real one.
    Class.forName("java.lang.VirtualThread");
    FileChannel.open(Path.of(".")).close();
    FileImage.prepare();
    Class.forName(Executions.class.getName());
  }

  private static void serve() throws IOException, ReflectiveOperationException {
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    OutputStream output = new FileOutputStream(FileDescriptor.out);
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      JSONObject step = JSON.parseObject(line);
      for (JSONObject command : objectsIn(step.getJSONArray("commands"))) execute(command);
      Scheduler.runUntil(step.getLongValue("untilMs") * MILLISECOND);
      JSONObject answer =
          JSONObject.of(
              "nowMs",
              Scheduler.now() / MILLISECOND,
              "eventCount",
              Scheduler.eventCount(),
              "events",
              World.current().takeEvents());
      if (step.getBooleanValue("isLast")) answer.put("executed", Executions.take());
      output.write((answer + "\n").getBytes(UTF_8));
    }
  }

  private static void execute(JSONObject command) throws IOException {
    World world = World.current();
    switch (command.getString("do")) {
      case "begin" -> World.begin(command.getLongValue("seed"), command.getLongValue("epochMs"));
      case "end" -> world.end();
      case "rule" ->
          world.network.setRule(
              command.getString("name"),
              command.get("rule") instanceof JSONObject rule ? LinkRule.of(rule) : null);
      case "limit-buffers" -> {
        for (String name : command.getList("between", String.class))
          world.network.bufferBytes.put(name, command.getIntValue("bytes"));
      }
      case "cut" -> world.network.cut(LinkRule.of(command));
      case "listen" ->
          world.sockets.listen(command.getIntValue("port"), command.getBooleanValue("isOpen"));
      case "dial", "write", "throttle", "finish", "close" -> world.sockets.execute(command);
      case "connect" -> world.clients.connect(command.getString("namesrv"));
      case "consume" -> world.clients.consume(command);
      case "send" -> world.clients.send(command);
      default -> execute(command, world.machine(command.getString("server")));
    }
  }

  private static void execute(JSONObject command, Machine machine) throws IOException {
    switch (command.getString("do")) {
      case "start" ->
          machine.start(
              command.getString("main"),
              command.getList("args", String.class),
              command.getLongValue("afterMs") * MILLISECOND);
      case "kill" -> machine.kill();
      case "terminate" -> machine.terminate();
      case "pause" -> machine.process.setPaused(command.getBooleanValue("isPaused"));
      case "lose-power" -> machine.losePower(command.getIntValue("survivesOneIn"));
      case "track-disk" -> machine.disk.track();
      case "sync-disk" -> machine.disk.writeBack(command.getBooleanValue("sparesLogs"));
      case "malfunction" -> machine.malfunctions.replaceBy(command.getJSONArray("effects"));
      case "failpoint" ->
          machine.holds.setOrder(
              command.getString("name"),
              new Holds.Order(
                  command.getBooleanValue("holds"),
                  command.getLongValue("delayMs") * MILLISECOND,
                  command.getString("throws")));
      case "hold-randomly" ->
          machine.holds.setRandom(command.getIntValue("salt"), command.getIntValue("oneIn"));
      case "note" -> machine.log.note(command.getString("text"));
      case "log-to" -> machine.log.file = Path.of(command.getString("file"));
      default -> throw new IllegalArgumentException("Unknown command: " + command);
    }
  }

  static List<JSONObject> objectsIn(JSONArray array) {
    return array.stream().map(JSONObject.class::cast).toList();
  }
}
