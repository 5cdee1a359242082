package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.Models.process;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("migration")
class ConvertCommandTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  @TempDir Path folder;

  @Test
  void shouldDeployAConvertedModel() throws IOException {
    String external =
        "<serviceTask id='pay' xmlns:camunda='http://camunda.org/schema/1.0/bpmn' camunda:type='external' camunda:topic='payment'/>";
    String model = process("order", external).replaceAll("<message .*|xmlns:zeebe='[^']*'", "");
    Path source = Files.writeString(folder.resolve("order.bpmn"), model);
    Path converted = folder.resolve("converted");

    skep.ok("convert '" + source + "' --out '" + converted + "'");

    skep.ok("deploy '" + converted + "'");
    assertEquals("payment", skep.single("job list --instance " + skep.start("order"), "type"));
  }
}
