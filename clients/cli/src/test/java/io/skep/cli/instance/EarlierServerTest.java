package io.skep.cli.instance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.cli.Shell;
import io.skep.cli.StubServer;
import io.skep.cli.StubServer.Response;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Commands against a server that has no route for the description of a model.
class EarlierServerTest {
  private static final String DEFINITION =
      """
      {"processDefinitionKey": "7", "processDefinitionId": "order", "version": 1,
       "tenantId": "<default>", "processInstanceKey": "5", "state": "ACTIVE",
       "startDate": "2026-01-01T00:00:00.000Z"}
      """;
  private static final String FILE =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL">
        <process id="order"><subProcess id="sub"><task id="pay"/></subProcess><sequenceFlow id="flow"/></process>
        <process id="other"><task id="foreign"/></process>
      </definitions>
      """;

  @AutoClose private final StubServer server = new StubServer();
  private final Shell shell = new Shell(server);

  @BeforeEach
  void answerLikeAnEarlierRelease() {
    server.refuse("*", 404, "No such route");
    server.on("POST */search", _ -> page(""));
    server.on("POST /v2/process-definitions/search", _ -> page(DEFINITION));
    server.on("GET /v2/process-instances/5", _ -> Response.json(200, DEFINITION));
    server.on("GET /v2/process-definitions/7", _ -> Response.json(200, DEFINITION));
    server.on("GET /v2/process-definitions/7/xml", _ -> new Response(200, "text/xml", FILE));
    server.on("POST */migration", _ -> Response.json(204, ""));
  }

  private static Response page(String items) {
    return Response.json(200, "{\"items\": [%s], \"page\": {}}".formatted(items));
  }

  @Test
  void shouldStillMapElementsWithTheSameId() {
    // when
    Shell.Result result = shell.run("instance migrate 5");

    // then
    assertEquals(0, result.code(), result::toString);
    String plan = server.sent("POST */migration").getFirst().body();
    assertTrue(plan.contains("\"sub\"") && plan.contains("\"pay\""), plan);
    assertTrue(!plan.contains("flow") && !plan.contains("foreign"), plan);
  }

  @Test
  void shouldShowAnInstanceAndWarnOfWhatIsMissing() {
    // when
    Shell.Result result = shell.run("instance show 5");

    // then
    assertEquals(0, result.code(), result::toString);
    assertTrue(result.out().contains("order"), result::toString);
    assertTrue(result.err().contains("does not report wait reasons"), result::toString);
  }

  @Test
  void shouldNotMistakeAMissingDefinitionForAnEarlierServer() {
    // given
    server.refuse("GET /v2/process-definitions/7", 404, "No such definition");

    // when
    Shell.Result result = shell.run("instance migrate 5");

    // then
    assertTrue(result.code() != 0 && result.err().contains("No such definition"), result::toString);
  }
}
