package io.skep.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.Shell.Result;
import io.skep.cli.StubServer.Response;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `-o`, `--sort` and `--watch`.
class ListOptionsTest {
  private static final String NONE = "{\"items\":[],\"page\":{\"totalItems\":0}}";

  @AutoClose private final StubServer server = new StubServer();
  private final Shell shell = new Shell(server);

  @ParameterizedTest
  @ValueSource(strings = {"job list -o json", "job list -ojson", "job list --output=json"})
  void shouldTakeTheOutputOptionForJson(String line) {
    server.on("POST /v2/jobs/search", _ -> Response.json(200, NONE));

    assertEquals(shell.run("job list --json"), shell.run(line));
  }

  @ParameterizedTest
  @ValueSource(strings = {"job list -o yaml", "job list --sort size", "job list --sort key:up"})
  void shouldRefuseAnUnknownFormatOrOrder(String line) {
    Result result = shell.run(line);

    assertEquals(Terminal.MISUSED, result.code(), result::toString);
    assertTrue(result.err().contains("Use "), result::toString);
    assertEquals(List.of(), server.requests);
  }

  @Test
  void shouldLetTheServerSort() {
    shell.run("task list --sort DUE:desc");

    String body = server.requests.getFirst().body();
    assertTrue(body.contains("\"sort\":[{\"field\":\"dueDate\",\"order\":\"DESC\"}]"), body);
  }

  @Test
  void shouldEndAWatchWhoseFirstRunFails() {
    assertEquals(Terminal.FAILED, shell.run("job list --watch").code());
  }

  @Test
  void shouldPrintOnlyChangesAndOutlastAFailure() {
    // given
    var runs = List.of("one", "one", "down").iterator();
    var out = new StringWriter();

    // when
    int code =
        Watch.repeat(
            (result, _) -> {
              String text = runs.next();
              result.print(text);
              if (!runs.hasNext()) Thread.currentThread().interrupt();
              return text.equals("down") ? Terminal.FAILED : 0;
            },
            new PrintWriter(out),
            new PrintWriter(new StringWriter()),
            false);

    // then
    assertTrue(Thread.interrupted());
    assertEquals(0, code);
    assertEquals(List.of("one", "down"), out.toString().lines().toList());
  }
}
