package io.skep.bootstrap.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.bootstrap.command.CommandWiring;
import io.skep.cli.Shell;
import io.skep.cli.Terminal;
import io.skep.harness.Await;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("cli")
class DevTest {
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" id="d" targetNamespace="t">
        <process id="order" isExecutable="true">
          <startEvent id="start"/><sequenceFlow id="f" sourceRef="start" targetRef="%s"/><endEvent id="%s"/>
        </process>
      </definitions>
      """;

  @TempDir Path folder;
  private final StringWriter out = new StringWriter();
  private int seen;

  @Test
  void shouldCheckDeployAndTestOnEachSave() throws Exception {
    // given
    var dev = new FutureTask<>(() -> ok("dev " + folder));
    Thread thread = Thread.ofPlatform().start(dev);
    try {
      String start = nextRound();
      assertTrue(
          start.matches("(?s).*No .bpmn, .dmn or .form files yet. Draw one at \\S+/#/editor.*"),
          start);
      var shell = new Shell();
      shell.variables.put("SKEP_ADDRESS", start.replaceFirst("(?s).*?(http://\\S+).*", "$1"));

      // when
      String sketch = save("idea.bpmn", MODEL.formatted("a", "a").replace("true", "false"));
      String first = save("order.bpmn", MODEL.formatted("done", "done"));
      String passed = save("order.test.yaml", "process: order\nexpect:\n  path: [start, done]\n");
      String broken = save("order.bpmn", MODEL.formatted("missing", "done"));
      String failed = save("order.bpmn", MODEL.formatted("shipped", "shipped"));

      // then
      assertTrue(sketch.contains("idea.bpmn: no process in it is executable"), sketch);
      assertTrue(first.contains("Deployed 1 file."), first);
      assertTrue(passed.contains("1 passed") && !passed.contains("Deployed"), passed);
      assertTrue(broken.contains("order.bpmn") && broken.contains("Not deployed"), broken);
      assertTrue(failed.contains("Deployed 1 file.") && failed.contains("1 failed"), failed);
      String started = shell.run("start order --json").out();
      assertEquals(2, CliFixture.parse(started).get("processDefinitionVersion").asInt(), started);
    } finally {
      thread.interrupt();
      dev.get();
    }
  }

  @Test
  void shouldSayWhatToDoIfThePortIsInUse() throws IOException {
    try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      // when
      int code = run("dev", folder.toString(), "--port=" + taken.getLocalPort(), "--grpc-port=0");

      // then
      assertEquals(1, code);
      assertTrue(out.toString().contains(String.valueOf(taken.getLocalPort())), out::toString);
      assertTrue(out.toString().contains("Set ports with --port"), out::toString);
      assertFalse(out.toString().contains("Watching"));
    }
  }

  private int ok(String line) {
    String[] words = line.split(" ", 2);
    int code = run(words[0], words[1], "--port=0", "--grpc-port=0");
    assertEquals(0, code, out::toString);
    return code;
  }

  private int run(String... arguments) {
    var writer = new PrintWriter(out);
    return Terminal.run(writer, writer, Map.of(), List.of(arguments), new CommandWiring());
  }

  /// Replaces the file in one step, so that each save causes exactly one round.
  private String save(String name, String content) throws IOException {
    Path hidden = Files.writeString(folder.resolve(".saving"), content);
    Files.move(hidden, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    return nextRound();
  }

  private String nextRound() {
    Await.within(Duration.ofMinutes(2))
        .until(
            "the end of a round", () -> out.toString().indexOf("Waiting for changes", seen) >= 0);
    String all = out.toString();
    String round = all.substring(seen);
    seen = all.length();
    return round;
  }
}
