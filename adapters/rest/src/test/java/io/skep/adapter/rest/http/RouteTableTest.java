package io.skep.adapter.rest.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.http.Target;
import io.skep.port.in.access.Operation;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RouteTableTest {
  private static final Handler DONE = Handler.now(_ -> Response.done());

  private final RouteTable table = new RouteTable();
  private final RouteTable.Routes routes = table.requiring(Operation.OPEN);

  RouteTableTest() {
    routes
        .post("/v2/jobs/activation", DONE)
        .patch("/v2/jobs/{jobKey}", DONE)
        .post("/v2/jobs/{jobKey}/completion", DONE)
        .get("/{file...}", DONE);
  }

  private RouteTable.Match find(String method, String target) {
    return table.find(method, Target.parse(target, ""));
  }

  @Test
  void shouldTakeAnEncodedSlashForPartOfAName() {
    assertEquals(Map.of("jobKey", "a/b"), find("PATCH", "/v2/jobs/a%2Fb").parameters());
  }

  @Test
  void shouldFindWhatIsWrittenOutBeforeWhatHasAName() {
    assertEquals("/v2/jobs/activation", find("POST", "/v2/jobs/activation").route().path());
    assertEquals("/v2/jobs/{jobKey}", find("PATCH", "/v2/jobs/activation").route().path());
  }

  @Test
  void shouldExtractPathParameters() {
    var match = find("POST", "/v2/jobs/17/completion");

    assertEquals(Map.of("jobKey", "17"), match.parameters());
  }

  @Test
  void shouldGiveTheRestToWhoTakesAll() {
    assertEquals(Map.of("file", "js/page.js"), find("GET", "/js/page.js").parameters());
    assertEquals(Map.of("file", ""), find("GET", "/").parameters());
  }

  @Test
  void shouldSayWhichMethodsThereAre() {
    var problem = assertThrows(Problem.class, () -> find("GET", "/v2/jobs/activation"));

    assertEquals(405, problem.status());
    assertEquals(Map.of("allow", "POST, PATCH"), problem.headers());
    assertTrue(problem.detail().contains("POST or PATCH"), problem.detail());
  }

  @Test
  void shouldSayThatThereIsNothing() {
    var problem = assertThrows(Problem.class, () -> find("POST", "/v2/nope"));

    assertEquals(404, problem.status());
  }

  @Test
  void shouldRefuseToCallMissingWhatIsBuilt() {
    routes.notBuilt("GET", "/v2/license");

    assertFalse(find("GET", "/v2/license").route().isBuilt());
    assertThrows(IllegalStateException.class, () -> routes.get("/v2/license", DONE));
    assertThrows(IllegalStateException.class, () -> routes.notBuilt("POST", "/v2/jobs/activation"));
  }

  @Test
  void shouldRefuseTwoHandlersForOneCall() {
    assertThrows(IllegalStateException.class, () -> routes.post("/v2/jobs/{key}/completion", DONE));
  }

  @Test
  void shouldServeThePhysicalTenantDefaultAndNoOther() {
    var match = find("POST", "/physical-tenants/default/v2/jobs/17/completion");
    Problem other =
        assertThrows(Problem.class, () -> find("POST", "/physical-tenants/eu/v2/jobs/activation"));

    assertEquals(Map.of("jobKey", "17"), match.parameters());
    assertEquals(404, other.status());
  }
}
