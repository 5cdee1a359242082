package io.skep.camunda7.test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.core.env.StandardEnvironment;

@Tag("slow")
class BrokerProcessIT {
  private static final TestProperties PROPERTIES = TestProperties.of(new StandardEnvironment());

  /// Stands for a JVM with tests.
  static final class Parent {
    private Parent() {}

    public static void main(String[] command) throws IOException {
      BrokerProcess.start(List.of(command)).ask("start", "first");
      System.out.println("started");
      System.exit(System.in.read());
    }
  }

  @Test
  void shouldEndAndDeleteItsFilesWhenItsParentIsKilled(@TempDir Path directory) throws IOException {
    var command = new ArrayList<>(BrokerProcess.command(PROPERTIES));
    command.replaceAll(
        each -> each.startsWith("-Djava.io.tmpdir") ? "-Djava.io.tmpdir=" + directory : each);
    command.addAll(0, List.of(command.get(0), "-XX:TieredStopAtLevel=1", Parent.class.getName()));
    var builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    Process parent = builder.start();
    ProcessHandle child;
    try {
      assertEquals("started", parent.inputReader(UTF_8).readLine());
      child = parent.children().findFirst().orElseThrow();
      assertTrue(hasBroker(directory));
    } finally {
      parent.destroyForcibly();
    }

    // An orphan that has ended counts as alive until it is reaped, but has no command.
    Await.within(Duration.ofMinutes(1))
        .until("the end of the process", () -> child.info().command().isEmpty());
    assertFalse(hasBroker(directory));
  }

  private static boolean hasBroker(Path directory) throws IOException {
    try (var files = Files.newDirectoryStream(directory, "skep-test*")) {
      return files.iterator().hasNext();
    }
  }

  @Test
  void shouldReportWhyABrokerDoesNotStart() {
    BrokerProcess process = BrokerProcess.shared(PROPERTIES);

    var failure =
        assertThrows(
            IllegalStateException.class, () -> process.ask("start", "bad server.port%3Dmany"));

    assertTrue(failure.getMessage().contains("server.port"), failure::getMessage);
  }
}
