package io.skep.cli.definition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.Shell;
import io.skep.cli.StubServer;
import io.skep.cli.StubServer.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The verdicts of `--fail-on-difference` and `--strict` on models that replace nothing.
class ReplayUnusedFilesTest {
  @AutoClose private final StubServer server = new StubServer();
  private final Shell shell = new Shell(server);
  private String directory;
  private String named;

  /// JSON: the deployed ID that the unused models resemble.
  private String similarId = "null";

  @BeforeEach
  void writeFiles(@TempDir Path folder) throws IOException {
    Path models = Files.createDirectory(folder.resolve("models"));
    Files.writeString(models.resolve("new.bpmn"), "<definitions/>");
    directory = models.toString();
    named = Files.writeString(folder.resolve("named.bpmn"), "<definitions/>").toString();
  }

  /// A page with one instance that has not used these processes, each in a file of its name.
  private void addPage(boolean isLast, String... unused) {
    String models =
        Stream.of(unused)
            .map(
                id ->
                    "{\"fileName\":\"%1$s.bpmn\",\"id\":\"%1$s\",\"similarId\":%2$s}"
                        .formatted(id, similarId))
            .collect(Collectors.joining(","));
    String page =
        """
        {"processDefinitionId":"order","endCursor":%s,"groups":[{"outcome":"SAME",
          "obstacle":"UNUSED_FILE","description":"%s","count":1,"examples":[]}],"unusedModels":[%s]}
        """
            .formatted(isLast ? "null" : "\"1-1\"", List.of(unused), models);
    server.once("POST /v2/process-instances/replay", _ -> Response.json(200, page));
  }

  @ParameterizedTest
  @CsvSource({"named, null, 0", "named, \"names\", 1", "new, null, 0", "new, \"news\", 1"})
  void shouldFailAModelOnlyIfItsIdLooksMistyped(String id, String similar, int code) {
    // given
    similarId = similar;
    addPage(true, id);

    // when
    Shell.Result result = shell.run(List.of("replay", directory, named, "--fail-on-difference"));

    // then
    assertEquals(code, result.code(), result::toString);
    assertEquals(code == 1, result.err().contains("Did you mean"), result::err);
    assertTrue(result.out().contains("Not tested: '%s'".formatted(id)), result::out);
  }

  @Test
  void shouldExcuseAFileFromADirectory() {
    addPage(true, "new");

    Shell.Result result = shell.run(List.of("replay", directory, named, "--strict"));

    assertEquals(0, result.code(), result::toString);
  }

  @Test
  void shouldNotExcuseANamedFileBesideADirectory() {
    addPage(true, "new", "named");

    Shell.Result result = shell.run(List.of("replay", directory, named, "--strict"));

    assertEquals(1, result.code(), result::toString);
    assertTrue(result.err().contains("Not tested: 'named' in named.bpmn."), result::err);
  }

  @Test
  void shouldAcceptAFileThatAnInstanceOnAnotherPageUses() {
    addPage(false, "named");
    addPage(true, "other");

    Shell.Result result = shell.run(List.of("replay", named, "--strict"));

    assertEquals(0, result.code(), result::toString);
  }
}
