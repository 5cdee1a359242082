package io.skep.adapter.rest.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.http.RequestHead;
import io.skep.http.Response;
import io.skep.port.in.Access;
import io.skep.port.in.access.Operation;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AuthorizerTest {
  /// Accepts any caller that names a role.
  private static final Access ROLES =
      new Access() {
        @Override
        public boolean isOpen() {
          return false;
        }

        @Override
        public List<String> challenges() {
          return List.of("Basic realm=x");
        }

        @Override
        public void identify(String authorization, Listener listener) {
          if (authorization == null) listener.unknown("Say who you are");
          else
            listener.identified(new Caller("ada", Set.of(Role.valueOf(authorization)), List.of()));
        }
      };

  private static final Handler DONE = Handler.now(_ -> Response.done());

  private static RouteTable routes() {
    var table = new RouteTable();
    table.requiring(Operation.DEPLOY).post("/v2/uploads", DONE);
    table.requiring(Operation.OPEN).get("/v2/status", DONE);
    for (Operation each : Operation.values()) table.requiring(each).get("/" + each, DONE);
    return table;
  }

  private String answer(String method, String target, Map<String, String> headers) {
    return send(method, target, headers).answer().substring(0, 3);
  }

  private static TestClient send(String method, String target, Map<String, String> headers) {
    return TestClient.send(
        routes(), RequestHead.of(method, target, headers::get), new byte[0], ROLES);
  }

  @Test
  void shouldNotOpenTheBrowsersDialogueForTheConsole() {
    var console = Map.of("x-requested-with", "skep-console");

    assertEquals("Session", send("GET", "/READ_INSTANCE", console).header("www-authenticate"));
    assertEquals(
        "Basic realm=x", send("GET", "/READ_INSTANCE", Map.of()).header("www-authenticate"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/v2/uploads",
        "v2/uploads",
        "/v2/uploads/",
        "http://host:1/v2/uploads",
        "/%762/uploads?a=b"
      })
  void shouldAskWhoItIsHoweverThePathIsWritten(String target) {
    assertEquals("401", answer("POST", target, Map.of()));
    assertEquals("403", answer("POST", target, Map.of("authorization", "WORK")));
    assertEquals("204", answer("POST", target, Map.of("authorization", "OPERATE")));
  }

  @ParameterizedTest
  @CsvSource({
    "IDENTIFIED, LOOK WORK OPERATE ADMINISTER",
    "SEARCH_INSTANCES, LOOK OPERATE ADMINISTER",
    "ACTIVATE_JOBS, WORK OPERATE ADMINISTER",
    "READ_TASK, LOOK WORK OPERATE ADMINISTER",
    "DEPLOY, OPERATE ADMINISTER",
    "UPDATE_CLUSTER, ADMINISTER"
  })
  void shouldGiveAPermissionToItsRoles(Operation operation, String roles) {
    String path = "/" + operation;

    assertEquals("401", answer("GET", path, Map.of()));
    for (Role role : Role.values()) {
      assertEquals(
          roles.contains(role.name()) ? "204" : "403",
          answer("GET", path, Map.of("authorization", role.name())));
    }
  }

  @Test
  void shouldAllowTheStatusRouteWithoutCredentials() {
    assertEquals("204", answer("GET", "/v2/status", Map.of()));
    assertEquals("204", answer("HEAD", "/v2/status", Map.of()));
  }
}
