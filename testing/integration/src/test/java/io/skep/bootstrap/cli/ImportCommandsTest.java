package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.Shell.Result;
import io.skep.cli.StubServer.Handler;
import io.skep.cli.StubServer.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// `skep instance export` and `skep instance import`.
@Tag("slow")
@Tag("migration")
class ImportCommandsTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  @TempDir Path folder;

  @BeforeEach
  void deploy() {
    skep.deploy(Models.ORDER);
  }

  @Test
  void shouldImportAnExportWithAProgressBarAndRetryAFailedInstance() throws IOException {
    String source = skep.start("order -s a=1");
    Path file = folder.resolve("export.jsonl");
    skep.ok("instance export --models none -o '" + file + "'");
    skep.ok("instance cancel " + source);
    // An id with a control character, and a job whose type comes from the model.
    Files.writeString(
        file,
        Files.readString(file)
            .replace("\"id\":\"" + source, "\"id\":\"a\\u001b")
            .replace("\"type\":\"pay\",", ""));
    skep.shell.reply = "";
    skep.shell.variables.put("XDG_STATE_HOME", folder.toString());
    String route = "POST /v2/process-instances/import";
    // The first attempt changes nothing, and reports a failure.
    Handler failure =
        skep.patched(
            "{'results':[{'status':'FAILED','faults':[{'path':'$','message':'No leader'}]}]}");
    skep.proxy.once(
        route,
        real ->
            failure.handle(
                new Request(
                    "POST",
                    real.target() + "/dry-run",
                    real.authorization(),
                    real.contentType(),
                    real.body())));

    Result result = skep.run("instance import '" + file + "' --verbose");

    assertEquals(0, result.code(), result::toString);
    assertEquals(2, skep.proxy.sent(route).size());
    assertTrue(result.err().matches("\rReading (?s).* \r"), result::err);
    assertEquals(
        List.of("a=1"), skep.variables(skep.single("instance list", "processInstanceKey")));
    assertContains(
        file
            + ", line 2: Instance a\\u001b of order: moved as "
            + skep.single("instance list", "processInstanceKey")
            + "\n",
        result.out());
    assertTrue(
        result.out().matches("(?s).*\n  worked out  \\S*job.type: 'pay', from the model\n.*"),
        result::out);
  }

  @Test
  void shouldImportAnExportedInstance() {
    String source = skep.start("order -s a=1");
    Path file = folder.resolve("export.jsonl");
    skep.ok("instance export -o '" + file + "'");
    skep.ok("instance cancel " + source);
    skep.shell.variables.put("XDG_STATE_HOME", folder.toString());

    skep.ok("instance import '" + file + "'");

    String imported = skep.single("instance list", "processInstanceKey");
    assertContains("Imported from", skep.ok("instance show " + imported));
    assertEquals(List.of("pay"), skep.activeElements(imported));
  }

  @Test
  void shouldPassImportOptionsToTheSource() throws IOException {
    Path records = Files.writeString(folder.resolve("records.jsonl"), "");
    Path model = folder.resolve("missing.bpmn");

    Result result =
        skep.run("instance import --from records --model '" + model + "' '" + records + "'");

    assertContains(model.toString(), result.err());
  }
}
