package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.masked;
import static io.skep.bootstrap.cli.Models.element;
import static io.skep.bootstrap.cli.Models.process;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.config.source.TextFile;
import io.skep.cli.Shell.Result;
import io.skep.mover.source.SavedFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// One table of encodings and line ends, with equal results at every entry that takes a file.
@Tag("slow")
@Tag("cli")
class SavedFilesTableTest {
  /// @param declared the encoding in the declaration of an XML file
  private record Saved(Charset charset, boolean isMarked, String declared, String lineEnd) {
    byte[] bytesOf(String text) {
      String head =
          text.startsWith("<") ? "<?xml version='1.0' encoding='%s'?>\n".formatted(declared) : "";
      String body = text.replaceFirst("^<\\?xml.*?>\\s*", "");
      return ((isMarked ? "\uFEFF" : "") + head + body).replace("\n", lineEnd).getBytes(charset);
    }
  }

  private static final List<Saved> ANY_FILE =
      List.of(
          new Saved(UTF_8, false, "UTF-8", "\n"),
          new Saved(UTF_8, false, "UTF-8", "\r\n"),
          new Saved(UTF_8, true, "UTF-8", "\r\n"),
          new Saved(UTF_16LE, true, "UTF-16", "\r\n"),
          new Saved(UTF_16BE, true, "UTF-16", "\n"));

  /// Only XML can declare an encoding that has no byte order mark.
  private static final List<Saved> XML =
      Stream.concat(
              ANY_FILE.stream(),
              Stream.of(
                  new Saved(UTF_16LE, false, "UTF-16LE", "\n"),
                  new Saved(ISO_8859_1, false, "ISO-8859-1", "\n"),
                  new Saved(Charset.forName("windows-1252"), false, "windows-1252", "\r\n")))
          .toList();

  private static final List<Saved> CONTRADICTIONS =
      List.of(
          new Saved(UTF_16LE, true, "UTF-8", "\r\n"),
          new Saved(ISO_8859_1, false, "UTF-8", "\n"),
          new Saved(UTF_8, false, "UTF-16", "\n"),
          new Saved(UTF_8, true, "ISO-8859-1", "\n"));

  private static final String FORM =
      """
      {"id": "prüfen", "type": "default", "schemaVersion": 16,
       "components": [{"type": "textfield", "key": "size", "label": "Größe"}]}
      """;

  private static final String DECISION =
      """
      <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="d" name="d" namespace="n">
        <decision id="size" name="Size"><variable name="size"/>
          <literalExpression><text>"Größe"</text></literalExpression>
        </decision>
      </definitions>
      """;

  private static final String MODEL = script("\"Größe\"");

  @RegisterExtension final CliFixture skep = new CliFixture();

  @TempDir Path folder;

  private interface Entry {
    String read(Path file) throws IOException;
  }

  /// The fixture's proxy passes on only UTF-8.
  @BeforeEach
  void bypassTheProxy() {
    skep.shell.variables.put("SKEP_ADDRESS", "http://127.0.0.1:" + skep.embedded().restPort());
  }

  @Test
  void shouldDeployAProcess() {
    for (String name : List.of("p.bpmn", "blob"))
      assertEqualResults(XML, name, MODEL, "Größe", file -> deployed(file, "start p --wait"));
  }

  @Test
  void shouldDeployADecision() {
    assertEqualResults(XML, "d.dmn", DECISION, "Größe", file -> deployed(file, "evaluate size"));
  }

  @Test
  void shouldDeployAndServeAForm() {
    skep.deploy(
        Models.definitions(
            "p", element("startEvent", "start", "<zeebe:formDefinition formId='prüfen'/>")));
    String key = skep.single("process list", "processDefinitionKey");

    for (String name : List.of("f.form", "blob"))
      assertEqualResults(
          ANY_FILE,
          name,
          FORM,
          FORM,
          file -> {
            skep.ok("deploy '" + file + "'");
            var form = skep.get("/v2/process-definitions/" + key + "/form");
            return form.get("schema").asText().replace("\r", "");
          });
  }

  @Test
  void shouldWarnOfAConnectorThatNothingServes() {
    String task = element("serviceTask", "call", "<zeebe:taskDefinition type='io.camunda:no:1'/>");

    assertEqualResults(
        XML,
        "p.bpmn",
        process("p", task),
        "No worker has requested jobs",
        file -> skep.json("deploy '" + file + "'").path("warnings").toString());
  }

  @Test
  void shouldReplayAChangeThatReadsAClusterVariable() {
    skep.post("/v2/cluster-variables/global", "{\"name\": \"size\", \"value\": \"Größe\"}");
    skep.deploy(MODEL);
    skep.ok("start p --wait");

    assertEqualResults(
        XML,
        "p.bpmn",
        script("camunda.vars.env.size"),
        "exit 0",
        file -> "exit " + skep.run("replay --fail-on-difference '" + file + "'").code());
  }

  @Test
  void shouldCheckAndConvertFiles() {
    for (String command : List.of("check", "convert --dry-run")) {
      assertEqualResults(XML, "p.bpmn", MODEL, "exit 0", file -> run(command, file));
      assertEqualResults(ANY_FILE, "f.form", FORM, "exit 0", file -> run(command, file));
    }
  }

  @Test
  void shouldRunAScenario() throws IOException {
    Files.writeString(folder.resolve("p.bpmn"), MODEL);
    String scenario =
        "process: p\nscenarios:\n  - name: a\n    expect:\n      variables: {size: Größe}\n";

    assertEqualResults(
        ANY_FILE,
        "p.test.yaml",
        scenario,
        "exit 0",
        file -> run("test", file).replaceAll("[\\d.]+ ?m?s\\b", ""));
  }

  @Test
  void shouldReadVariables() {
    skep.deploy(process("p"));

    assertEqualResults(
        ANY_FILE,
        "v.json",
        "{\n\"size\": \"Größe\"}\n",
        "Größe",
        file -> masked(skep.ok("start p --wait -v '@" + file + "'")));
  }

  @Test
  void shouldReadTheConfigurationAndExports() {
    String text = "size: Größe\n";

    assertEqualResults(
        ANY_FILE, "a.yaml", text, text, file -> TextFile.read(file, file).replace("\r", ""));
    assertEqualResults(
        ANY_FILE,
        "a.jsonl",
        text,
        text,
        file -> {
          try (var reader = SavedFile.open(file)) {
            return reader.readAllAsString().replace("\r", "");
          }
        });
  }

  @Test
  void shouldSayThatAFileContradictsItsDeclaration() throws IOException {
    for (Saved saved : CONTRADICTIONS)
      for (Path file :
          List.of(
              Files.write(folder.resolve("p.bpmn"), saved.bytesOf(MODEL)),
              Files.write(folder.resolve("d.dmn"), saved.bytesOf(DECISION))))
        for (String command : List.of("deploy", "replay", "check", "convert --dry-run")) {
          String result = run(command, file);
          assertContains("exit 1", result);
          assertContains("its declared encoding, " + saved.declared(), result);
        }
  }

  /// Expects the same result for all rows, and that it contains `expected`.
  private void assertEqualResults(
      List<Saved> table, String name, String text, String expected, Entry entry) {
    String first = read(table.getFirst(), name, text, entry);
    assertContains(expected, first);
    assertAll(
        table.stream()
            .skip(1)
            .map(row -> () -> assertEquals(first, read(row, name, text, entry), row::toString)));
  }

  private String read(Saved saved, String name, String text, Entry entry) {
    try {
      return entry.read(Files.write(folder.resolve(name), saved.bytesOf(text)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Deploys a file, and returns the output of a command without keys and versions.
  private String deployed(Path file, String command) {
    String deployed = skep.ok("deploy '" + file + "'");
    return (deployed + skep.ok(command)).replaceAll("\\d+", "").replaceAll(" +", " ");
  }

  private String run(String command, Path file) {
    Result result = skep.run(command + " '" + file + "'");
    return "exit " + result.code() + "\n" + result.out() + result.err();
  }

  private static String script(String expression) {
    String script = "<zeebe:script expression='=%s' resultVariable='size'/>".formatted(expression);
    return process("p", element("scriptTask", "step", script));
  }
}
