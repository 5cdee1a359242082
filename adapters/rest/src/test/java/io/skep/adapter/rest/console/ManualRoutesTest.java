package io.skep.adapter.rest.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.TestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ManualRoutesTest {
  @TempDir Path home;

  private RouteTable table = new RouteTable();

  @BeforeEach
  void install() throws IOException {
    write("secret.html", "private");
    write("manual/index.html", "start");
    write("manual/develop/index.html", "section");
    write("manual/develop/a.html", "/skep-context-path/manual/");
    write("manual/assets/@index.a-B_1.js", "search");
    write("manual/source/.ci/suites", "/skep-context-path");
    serve("manual", "");
  }

  private void write(String name, String text) throws IOException {
    Path file = home.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private ManualRoutes serve(String folder, String contextPath) {
    var routes = new ManualRoutes(home.resolve(folder), contextPath);
    table = new RouteTable();
    routes.addTo(table);
    return routes;
  }

  private TestClient get(String path) {
    return TestClient.send(table, "GET " + path, "");
  }

  @ParameterizedTest
  @CsvSource({
    "/manual/, start, no-cache",
    "/manual/develop/, section, no-cache",
    "/manual/develop/a.html, /manual/, no-cache",
    "/manual/source/.ci/suites, /skep-context-path, no-cache",
    "/manual/assets/@index.a-B_1.js, search, 'max-age=31536000, immutable'"
  })
  void shouldServeTheFilesOfTheSite(String path, String text, String caching) {
    TestClient client = get(path);

    assertEquals("200 " + text, client.answer());
    assertEquals(caching, client.header("cache-control"));
    assertTrue(client.header("content-security-policy").contains("script-src 'self';"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/manual", "/manual/develop"})
  void shouldAddTheSlashToAFolder(String path) {
    assertEquals(path + "/", get(path).header("location"));
  }

  @Test
  void shouldWriteTheContextPathIntoAddresses() {
    ManualRoutes routes = serve("manual", "skep/");

    assertEquals("/skep/manual/", routes.startPage());
    assertEquals("200 /skep/manual/", get("/manual/develop/a.html").answer());
  }

  @Test
  void shouldSayHowToBuildAMissingManual() {
    ManualRoutes routes = serve("nothing", "");

    String answer = get("/manual/").answer();

    assertNull(routes.startPage());
    assertTrue(answer.startsWith("404 ") && answer.contains("packaging/site/build"), answer);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "missing.html",
        "assets/",
        "../secret.html",
        "%2e%2e%2fsecret.html",
        "..%5Csecret.html",
        "develop//a.html",
        "index.html%00",
        "index.html%0A"
      })
  void shouldServeNothingButTheFilesOfTheSite(String name) {
    String answer = get("/manual/" + name).answer();

    assertTrue(answer.startsWith("404 "), answer);
  }

  @Test
  void shouldNeverLeaveTheFolder() {
    long seed = Long.getLong("seed", 1);
    var random = new SplittableRandom(seed);
    var parts = List.of("..", ".", "/", "%2F", "%5C", "%2E", "develop", "manual");

    for (int i = 0; i < 2_000; i++) {
      var path = new StringBuilder("/manual/");
      for (int left = random.nextInt(8); left > 0; left--)
        path.append(parts.get(random.nextInt(parts.size())));
      String answer = get(path + "/secret.html").answer();

      assertTrue(answer.startsWith("404 "), "seed " + seed + ", " + path + ": " + answer);
    }
  }

  @Test
  void shouldNotKeepALargeSiteInMemory() throws IOException {
    // given
    write("manual/large.js", "a".repeat(9 << 20));
    get("/manual/");
    write("manual/index.html", "read again");
    assertEquals("200 start", get("/manual/").answer());

    // when
    get("/manual/large.js");
    get("/manual/develop/");

    // then
    assertEquals("200 read again", get("/manual/").answer());
  }
}
