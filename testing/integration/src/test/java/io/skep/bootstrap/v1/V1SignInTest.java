package io.skep.bootstrap.v1;

import static io.skep.bootstrap.v1.Api.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The cookie of Operate's and Tasklist's clients on a protected API, and what a user may do.
@Tag("slow")
@Tag("api")
class V1SignInTest {
  private static final String SEARCH = "POST /v1/tasks/search";
  private static final String COOKIE = "cookie";

  @TempDir static Path directory;
  private static Api api;

  @BeforeAll
  static void start() {
    String initial = "camunda.security.initialization.";
    api =
        new Api(
            directory,
            Map.of(
                "camunda.security.authentication.unprotected-api",
                "false",
                initial + "users[0].username",
                "ada",
                initial + "users[0].password",
                "a long password",
                initial + "defaultRoles.admin.users",
                "ada"));
  }

  @AfterAll
  static void stop() {
    if (api != null) api.close();
  }

  private static HttpResponse<String> signIn() {
    HttpResponse<String> response =
        api.send("POST /api/login", "username=ada&password=a+long+password");
    assertEquals(204, response.statusCode(), response::body);
    return response;
  }

  /// With its attributes, as the Java clients send it back.
  private static String cookie(HttpResponse<String> signedIn) {
    return signedIn.headers().allValues("set-cookie").getLast();
  }

  @Test
  void shouldTakeTheCookieAloneFromAProgramUntilItSignsOut() {
    assertEquals(401, api.send(SEARCH, "").statusCode());
    String cookie = cookie(signIn());

    api.ok(SEARCH, "", COOKIE, cookie);
    assertHas("{'username':'ada'}", api.ok("GET /v2/authentication/me", "", COOKIE, cookie));
    api.ok("POST /api/logout", "", COOKIE, cookie);

    assertEquals(401, api.send(SEARCH, "", COOKIE, cookie).statusCode());
  }

  @Test
  void shouldAskABrowserForTheTokenInAHeader() {
    HttpResponse<String> signedIn = signIn();
    String cookie = cookie(signedIn);
    String token = signedIn.headers().firstValue("x-csrf-token").orElseThrow();

    assertEquals(
        403, api.send(SEARCH, "", COOKIE, cookie, "sec-fetch-site", "same-origin").statusCode());
    assertEquals(403, api.send(SEARCH, "", COOKIE, cookie.replace(token, "other")).statusCode());
    api.ok(SEARCH, "", COOKIE, cookie, "sec-fetch-site", "same-origin", "x-csrf-token", token);
  }

  @Test
  void shouldGiveNoCookieWithoutThePassword() {
    assertEquals(401, api.send("POST /api/login?username=bob&password=wrong", "").statusCode());
    assertEquals(401, api.send(SEARCH, "", COOKIE, "OPERATE-SESSION=open!open").statusCode());
  }

  @Test
  void shouldLetAUserWorkOnlyOnOwnTasks() {
    String cookie = cookie(signIn());
    long instance = api.broker.create("review", "{}");
    String task =
        "/v1/tasks/"
            + api.ok(SEARCH, "{'processInstanceKey':%d}".formatted(instance), COOKIE, cookie)
                .at("/0/id")
                .asText();

    api.refused(400, "not assigned", "PATCH " + task + "/complete", "", COOKIE, cookie);
    api.ok("PATCH " + task + "/assign", "{'assignee':'bob'}", COOKIE, cookie);
    api.refused(400, "assigned to 'bob'", "POST " + task + "/variables", "", COOKIE, cookie);
    assertHas("{'assignee':'ada'}", api.ok("PATCH " + task + "/assign", "", COOKIE, cookie));
    api.ok("PATCH " + task + "/complete", "", COOKIE, cookie);

    assertHas(
        "{'completedBy':'ada'}", api.ok("GET " + task.replace("v1", "v2"), "", COOKIE, cookie));
  }
}
