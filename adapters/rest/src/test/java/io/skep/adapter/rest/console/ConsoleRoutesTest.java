package io.skep.adapter.rest.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.access.caller.Caller;
import io.skep.http.Client;
import io.skep.http.Problem;
import io.skep.http.RequestHead;
import io.skep.http.Response;
import io.skep.http.ResponseStream;
import io.skep.http.Target;
import io.skep.port.in.TenantScope;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConsoleRoutesTest {
  private RouteTable table = new RouteTable();

  ConsoleRoutesTest() {
    new ConsoleRoutes(List.of("https://*.example.com")).addTo(table);
  }

  /// What the route with this path answers.
  private Response get(String route, Map<String, String> parameters, Map<String, String> headers) {
    return get(route, parameters, Map.of(), headers);
  }

  private Response get(
      String route,
      Map<String, String> parameters,
      Map<String, String> query,
      Map<String, String> headers) {
    var answered = new Response[1];
    var client =
        new Client() {
          @Override
          public void answer(Response response) {
            answered[0] = response;
          }

          @Override
          public void fail(RuntimeException failure) {
            throw failure;
          }

          @Override
          public ResponseStream stream(String contentType) {
            throw new UnsupportedOperationException();
          }

          @Override
          public void onGone(Runnable action) {}

          @Override
          public void onStop(Runnable action) {}
        };
    table.routes().stream()
        .filter(one -> one.path().equals(route))
        .findFirst()
        .orElseThrow()
        .handler()
        .handle(
            new Request(
                RequestHead.of("GET", route, headers::get),
                parameters,
                query,
                new byte[0],
                Caller.ANYBODY,
                TenantScope.OFF),
            client);
    return answered[0];
  }

  private Response file(String name, Map<String, String> headers) {
    return get("/console/{file...}", Map.of("file", name), headers);
  }

  @Test
  void shouldServeThePageWithAStrictSecurityPolicy() {
    Response page = get("/", Map.of(), Map.of());

    assertEquals("text/html; charset=utf-8", page.contentType());
    assertTrue(new String(page.body(), UTF_8).startsWith("<!doctype html>"));
    String policy = page.headers().get("content-security-policy");
    assertTrue(
        policy.contains("default-src 'none'") && policy.contains("frame-ancestors 'none'"), policy);
    assertTrue(policy.contains("script-src 'self';"), policy);
    assertFalse(policy.contains("unsafe-inline") || policy.contains("unsafe-eval"), policy);
  }

  @Test
  void shouldLetFormsShowImagesAndFramesOfAllowedHostsOnly() {
    String policy = get("/", Map.of(), Map.of()).headers().get("content-security-policy");

    assertEquals(
        List.of(
            "img-src 'self' data: https://*.example.com", "frame-src blob: https://*.example.com"),
        Stream.of(policy.split("; ")).filter(part -> part.contains("example")).toList());
    assertEquals(
        "{\"formHosts\":[\"https://*.example.com\"]}",
        new String(get("/console/settings.json", Map.of(), Map.of()).body(), UTF_8));
    assertFalse(PagePolicy.of(List.of()).contains("http"));
  }

  @Test
  void shouldCompressWhatIsLongForThoseWhoTakeIt() throws IOException {
    Response plain = file("js/page.js", Map.of());
    Response compressed = file("js/page.js", Map.of("accept-encoding", "br, gzip"));

    assertEquals("gzip", compressed.headers().get("content-encoding"));
    assertTrue(compressed.body().length < plain.body().length / 2);
    try (var unpacked = new GZIPInputStream(new ByteArrayInputStream(compressed.body()))) {
      assertEquals(new String(plain.body(), UTF_8), new String(unpacked.readAllBytes(), UTF_8));
    }
  }

  @Test
  void shouldLetBrowsersKeepOnlyFilesWithAHashInTheirName() {
    Response page = get("/", Map.of(), Map.of());
    Response hashed = file("assets/Page.min-AB12CD34.js", Map.of());

    assertEquals("no-cache", page.headers().get("cache-control"));
    assertEquals("max-age=31536000, immutable", hashed.headers().get("cache-control"));
  }

  @Test
  void shouldSayWhatToInstallIfTheBuildHasLeftTheConsoleOut() {
    table = new RouteTable();
    new ConsoleRoutes(List.of(), "/nothing/", null).addTo(table);

    Response page = get("/", Map.of(), Map.of());

    assertEquals("text/html; charset=utf-8", page.contentType());
    assertTrue(new String(page.body(), UTF_8).contains("install Node.js"));
  }

  @Test
  void shouldNameTheManualInTheSettings() {
    table = new RouteTable();
    new ConsoleRoutes(List.of(), "/console/", "/skep/manual/").addTo(table);

    Response settings = get("/console/settings.json", Map.of(), Map.of());

    assertEquals(
        "{\"formHosts\":[],\"manual\":\"/skep/manual/\"}", new String(settings.body(), UTF_8));
  }

  @Test
  void shouldSendNothingAgainThatTheBrowserHas() {
    String tag = file("js/page.js", Map.of()).headers().get("etag");

    Response same = file("js/page.js", Map.of("if-none-match", "\"other\", " + tag));
    Response changed = file("js/page.js", Map.of("if-none-match", "W/\"old\""));

    assertEquals(304, same.status());
    assertEquals(0, same.body().length);
    assertEquals(200, changed.status());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "../io/skep/adapter/rest/console/ConsoleRoutes.class",
        "js/../index.html",
        "js/missing.js",
        "js",
        "",
        "/index.html",
        "js//page.js"
      })
  void shouldServeNothingButTheConsolesFiles(String name) {
    var problem = assertThrows(Problem.class, () -> file(name, Map.of()));

    assertEquals(404, problem.status());
  }

  @ParameterizedTest
  @CsvSource({
    "/operate/processes?process=order&version=2&active=true, /#/instances?process=order&version=2",
    "/operate/processes?process=a%26b%0D%0A&version=all, /#/instances?process=a%26b%0D%0A",
    "/operate/processes, /#/instances",
    "/operate/decisions?name=dish&version=1&tenant=a, /#/decision-definition?name=dish&version=1&tenant=a",
    "/operate/decisions, /#/decisions",
    "/tasklist/processes, /#/processes"
  })
  void shouldLeadTheModelersLinksToWhatWasDeployed(String link, String page) {
    Target target = Target.parse(link, "");

    Response response = get(target.path(), Map.of(), target.parameters(), Map.of());

    assertEquals(page, response.headers().get("location"));
  }

  @Test
  void shouldLeadLinksOfOtherToolsToTheSameThing() {
    Response instance =
        get("/operate/processes/{processInstanceKey}", Map.of("processInstanceKey", "7"), Map.of());
    Response task = get("/tasklist/{userTaskKey}", Map.of("userTaskKey", "8"), Map.of());

    assertEquals("/#/instance/7", instance.headers().get("location"));
    assertEquals("/#/tasks?who=all&task=8", task.headers().get("location"));
    for (String path : List.of("/identity", "/identity/{page...}", "/admin", "/admin/{page...}"))
      assertEquals("/#/access", get(path, Map.of(), Map.of()).headers().get("location"));
  }
}
