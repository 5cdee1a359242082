package io.skep.cli.move;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.FakeApi;
import io.skep.cli.output.ProgressBar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What needs no cluster. Bootstrap's tests move instances between two.
class ImportCommandTest {
  private static final String IMPORT = "POST /v2/process-instances/import";

  private final FakeApi api = new FakeApi();

  @TempDir Path directory;

  ImportCommandTest() throws IOException {}

  @AfterEach
  void stop() {
    api.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "import | Expected one file, or --from",
        "import http://127.0.0.1 | Say by --from",
        "import --from nothing x | Expected one of skep",
        "import --from skep x --suspend-source --delete-source | but got both",
        "import f --process= | one is empty",
        "import f --allow-gaps | Expected --allow-gaps with --from records",
        "import --from skep x --index-prefix z | with --from elasticsearch",
        "export 1 --process p | but got both",
        "export --state completed | instances that run",
      })
  void shouldRefuseArgumentsThatMakeNoSense(String typed, String expected) {
    var result = api.type(typed.split(" "));

    assertEquals(2, result.code());
    assertTrue(result.err().contains(expected), result.err());
    assertEquals(List.of(), api.requests);
  }

  @Test
  void shouldHandItsOptionsToASource() throws IOException {
    Path records = Files.writeString(directory.resolve("records.jsonl"), "");
    String model = directory.resolve("missing.bpmn").toString();

    var result = api.type("import", "--from", "records", "--model", model, records.toString());

    assertTrue(result.err().contains(model), result.err());
  }

  @Test
  void shouldDrawABarAndSendAgainWhatHasFailed() throws IOException {
    // given
    api.reply = "";
    api.variables.put("XDG_STATE_HOME", directory.toString());
    Path file =
        Files.writeString(directory.resolve("f"), "{\"formatVersion\":1,\"id\":\"a\\u001b\"}");
    api.answers(IMPORT + "/dry-run", "{\"results\":[{\"status\":\"IMPORTABLE\"}]}");
    api.answersOnce(IMPORT, 200, "{\"results\":[{\"status\":\"FAILED\",\"faults\":[{}]}]}");
    api.answers(
        IMPORT,
        """
        {"results": [{"status": "IMPORTED", "processInstanceKey": "7",
          "workedOut": [{"path": "$.job.type", "message": "'pay', from the model"}]}]}""");

    // when
    var result = api.type("import", file.toString(), "--verbose");

    // then
    assertEquals(0, result.code(), result.err());
    assertEquals(2, api.sent(IMPORT).size());
    assertEquals(
        List.of(
            file + ", line 1: Instance a\\u001b: moved as 7",
            "  worked out  $.job.type: 'pay', from the model"),
        result.out().lines().limit(2).toList());
    assertTrue(result.err().matches("\rReading (?s).* \r"), result.err());
  }

  @Test
  void shouldTellHowFarItIsAndHowLongItTakes() {
    assertEquals(
        "Moving [#####---------------] 25 of 100, 1:30 left",
        ProgressBar.line("Moving", 25, 100, Duration.ofSeconds(30)));
    assertEquals("Moving: 25", ProgressBar.line("Moving", 25, -1, Duration.ofSeconds(30)));
  }
}
