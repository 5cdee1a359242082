package io.skep.adapter.rest.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;

class RouteTableTest {
  private static final Handler DONE = Handler.now(_ -> Response.done());

  private final RouteTable table = new RouteTable();
  private final RouteTable.Routes routes = table.requiring(Permission.OPEN);

  RouteTableTest() {
    routes
        .post("/v2/jobs/activation", DONE)
        .patch("/v2/jobs/{jobKey}", DONE)
        .post("/v2/jobs/{jobKey}/completion", DONE)
        .get("/{file...}", DONE);
  }

  @Test
  void shouldFindWhatIsWrittenOutBeforeWhatHasAName() {
    assertEquals("/v2/jobs/activation", table.find("POST", "/v2/jobs/activation").route().path());
    assertEquals("/v2/jobs/{jobKey}", table.find("PATCH", "/v2/jobs/activation").route().path());
  }

  @Test
  void shouldTellWhatStandsForTheNames() {
    var match = table.find("POST", "/v2/jobs/17/completion");

    assertEquals(Map.of("jobKey", "17"), match.parameters());
  }

  @Test
  void shouldGiveTheRestToWhoTakesAll() {
    assertEquals(Map.of("file", "js/page.js"), table.find("GET", "/js/page.js").parameters());
    assertEquals(Map.of("file", ""), table.find("GET", "/").parameters());
  }

  @Test
  void shouldSayWhichMethodsThereAre() {
    var problem = assertThrows(Problem.class, () -> table.find("GET", "/v2/jobs/activation"));

    assertEquals(405, problem.status());
    assertTrue(problem.detail().contains("POST or PATCH"), problem.detail());
  }

  @Test
  void shouldSayThatThereIsNothing() {
    var problem = assertThrows(Problem.class, () -> table.find("POST", "/v2/nope"));

    assertEquals(404, problem.status());
  }

  @Test
  void shouldRefuseToCallMissingWhatIsBuilt() {
    routes.notBuilt("GET", "/v2/license");

    assertFalse(table.find("GET", "/v2/license").route().isBuilt());
    assertThrows(IllegalStateException.class, () -> routes.get("/v2/license", DONE));
    assertThrows(IllegalStateException.class, () -> routes.notBuilt("POST", "/v2/jobs/activation"));
  }

  @Test
  void shouldRefuseTwoHandlersForOneCall() {
    assertThrows(IllegalStateException.class, () -> routes.post("/v2/jobs/{key}/completion", DONE));
  }
}
