package io.skep.cli.instance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.Shell;
import io.skep.cli.StubServer;
import io.skep.cli.StubServer.Response;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BusinessIdsTest {
  private static final String KEY = "2251799813685249";

  @AutoClose private final StubServer server = new StubServer();
  private final Shell shell = new Shell(server);

  private void finds(String... keys) {
    String items =
        Stream.of(keys)
            .map("{\"processInstanceKey\":\"%s\"}"::formatted)
            .collect(Collectors.joining(","));
    String page = "{\"items\":[%s],\"page\":{\"totalItems\":%d}}".formatted(items, keys.length);
    server.on("POST /v2/process-instances/search", _ -> Response.json(200, page));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "instance suspend A-1",
        "instance cancel 1001",
        "instance history A-1",
        "instance modify A-1 --move a=b",
        "instance restart A-1",
        "note add A-1 Called"
      })
  void shouldUseTheKeyOfTheInstance(String line) {
    finds(KEY);

    shell.run(line);

    assertTrue(server.requests.getFirst().body().contains("businessId"));
    assertTrue(server.requests.get(1).toString().contains(KEY), server.requests::toString);
  }

  @Test
  void shouldChangeNothingIfAnIdIsAmbiguous() {
    finds(KEY, "2251799813685250");

    Shell.Result result = shell.run("instance cancel " + KEY + " A-1");

    assertTrue(result.err().startsWith("Several instances have"), result::toString);
    assertEquals(List.of(), server.sent("POST */cancellation"));
  }

  @Test
  void shouldNotSearchForAKey() {
    shell.run("instance suspend " + KEY);

    assertEquals(List.of(), server.sent("POST */search"));
  }
}
