package io.skep.adapter.rest.session;

import static io.skep.adapter.rest.http.Handler.now;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.rest.http.Dispatcher;
import io.skep.adapter.rest.http.IdempotentRequests;
import io.skep.adapter.rest.http.Problems;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.Seeds;
import io.skep.domain.access.caller.Caller;
import io.skep.http.Admission;
import io.skep.http.BrowserGuard;
import io.skep.http.Client;
import io.skep.http.Endpoint;
import io.skep.http.Problem;
import io.skep.http.RequestHead;
import io.skep.http.Response;
import io.skep.http.ResponseStream;
import io.skep.policy.heap.CommandRoom;
import io.skep.port.in.Access;
import io.skep.port.in.access.Operation;
import io.skep.port.in.session.Sessions;
import io.skep.port.in.session.SignInException;
import io.skep.port.in.session.SignInException.Reason;
import java.net.URLEncoder;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionRoutesTest {
  private final Map<String, String> headers = new HashMap<>(Map.of("host", "skep.example.com"));
  private final Map<String, String> jar = new LinkedHashMap<>();
  private final FakeSessions sessions = new FakeSessions();

  /// A session is sealed as its password, which is also its caller's name.
  private static final class FakeSessions implements Sessions {
    volatile Presented ended;
    volatile int departures;

    @Override
    public Ways ways() {
      return new Ways(
          false, true, List.of(new Provider("p", "P", true, null, "cli", List.of(), Map.of())));
    }

    @Override
    public Caller identify(Presented session) {
      if (session.isChange() && !"token".equals(session.csrfToken()))
        throw new SignInException(Reason.FORGED, "No token");
      return new Caller(session.sealed(), Set.of(), List.of());
    }

    @Override
    public Ticket signInWithPassword(String name, String password) {
      return new Ticket(password, "token", 1_000);
    }

    @Override
    public Ticket signInWithToken(String token) {
      throw new SignInException(Reason.UNKNOWN, "No such token");
    }

    @Override
    public synchronized Departure depart(String providerId, String baseUrl) {
      return new Departure("https://p/?back=" + baseUrl, "s" + ++departures, "attempt");
    }

    @Override
    public Arrival arrive(String attempt, Map<String, String> answer) {
      if (answer.containsKey("error")) throw new SignInException(Reason.UNKNOWN, "No; \"never\"");
      return new Arrival(new Ticket(attempt, "token", 1_000), true);
    }

    @Override
    public Ticket renew(Presented session) {
      return new Ticket(identify(session).name() + "2", "token", 1_000);
    }

    @Override
    public String signOut(Presented session, String baseUrl) {
      identify(session);
      ended = session;
      return "https://p/leave";
    }
  }

  private static final class Passwords implements Access {
    @Override
    public boolean isOpen() {
      return false;
    }

    @Override
    public void identify(String authorization, Listener listener) {
      if (authorization == null) listener.unknown("Say who you are");
      else listener.identified(new Caller(authorization, Set.of(), List.of()));
    }
  }

  private record Exchange(String body, CompletableFuture<Response> response)
      implements Admission, Client {
    @Override
    public void accept(Endpoint endpoint) {
      endpoint.handle(body.getBytes(UTF_8), null, this);
    }

    @Override
    public void refuse(Problem problem) {
      answer(problem.response(""));
    }

    @Override
    public void answer(Response answer) {
      response.complete(answer);
    }

    @Override
    public void fail(RuntimeException failure) {
      if (failure instanceof Problem problem) refuse(problem);
      else response.completeExceptionally(failure);
    }

    @Override
    public ResponseStream stream(String contentType) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void onGone(Runnable action) {}

    @Override
    public void onStop(Runnable action) {}
  }

  /// As a browser does, with the cookies that it has been given.
  private Response send(String method, String target, String body) {
    var table = new RouteTable();
    new SessionRoutes(() -> sessions).addTo(table);
    var name = now(request -> Response.json(request.caller().name().getBytes(UTF_8)));
    table.requiring(Operation.IDENTIFIED).get("/name", name).post("/name", name);
    headers.put(
        "cookie", jar.entrySet().stream().map(String::valueOf).collect(Collectors.joining("; ")));
    var exchange = new Exchange(body, new CompletableFuture<>());
    new Dispatcher(
            () -> table,
            new Passwords(),
            () -> sessions,
            new BrowserGuard(List.of(), ""),
            new CommandRoom(1 << 20),
            new IdempotentRequests((_, _, _, _) -> {}, Problems::ofFailure),
            List.of())
        .admit(RequestHead.of(method, target, headers::get), exchange);
    Response response = exchange.response().join();
    for (String cookie : cookies(response)) {
      String[] pair = cookie.split("[=;]", 3);
      if (cookie.contains("Max-Age=0")) jar.remove(pair[0]);
      else jar.put(pair[0], pair[1]);
    }
    return response;
  }

  private static List<String> cookies(Response response) {
    return response.headers().getOrDefault("set-cookie", "").lines().toList();
  }

  private Response get(String target) {
    return send("GET", target, "");
  }

  private Response signIn(String sealed) {
    return send("POST", "/login", "username=ada&password=" + sealed);
  }

  private static String text(Response response) {
    return new String(response.body(), UTF_8);
  }

  @Test
  void shouldSetCookiesForThePrefixAndTheScheme() {
    assertEquals(
        List.of("skep-session=a; HTTPOnly; SameSite=Lax", "X-CSRF-TOKEN=token; SameSite=Lax"),
        cookies(signIn("a")));

    headers.putAll(Map.of("x-forwarded-proto", "https", "x-forwarded-prefix", "/skep"));

    assertEquals(
        "skep-session=a; Path=/skep; Secure; HTTPOnly; SameSite=Lax",
        cookies(signIn("a")).getFirst());
  }

  @Test
  void shouldSpreadASessionOfAnyLengthAndLeaveNoPartOfAFormerOne() {
    var random = new Random(Seeds.first());
    for (int round = 0; round < 40; round++) {
      int length = round < 4 ? (4 - round) * 3_900 : 1 + random.nextInt(15_600);
      String sealed =
          random.ints(length, 'a', 'z').mapToObj(Character::toString).collect(Collectors.joining());

      Response response = signIn(sealed);

      assertTrue(cookies(response).stream().allMatch(cookie -> cookie.length() < 4_096));
      assertEquals(Math.ceilDiv(length, 3_900) + 1, jar.size());
      assertEquals(sealed, text(get("/name")));
    }
    assertEquals(400, signIn("a".repeat(15_601)).status());
  }

  @Test
  void shouldNeedTheTokenForChangesWithACookieAlone() {
    signIn("a");
    assertEquals("no-store", get("/name").headers().get("cache-control"));
    assertEquals(403, send("POST", "/name", "").status());
    assertEquals(403, send("POST", "/session", "").status());
    assertEquals(403, send("POST", "/logout", "").status());

    headers.put("authorization", "program");
    Response byHeader = send("POST", "/name", "");
    assertEquals("program", text(byHeader));
    assertEquals(Map.of(), byHeader.headers());

    headers.remove("authorization");
    headers.put("x-csrf-token", "token");
    send("POST", "/session", "");
    assertEquals("a2", text(send("POST", "/name", "")));
    assertEquals("{\"location\":\"https://p/leave\"}", text(send("POST", "/logout", "")));
    assertEquals(Map.of(), jar);
    assertEquals(401, send("POST", "/session", "").status());
  }

  @ParameterizedTest
  @CsvSource({
    "'#/tasks?who=all&task=7', '/#/tasks?who=all&task=7'",
    "https://elsewhere.example/, /#/",
    "//elsewhere.example/#/, /#/",
    "'#/a\r\nset-cookie: b', /#/"
  })
  void shouldComeBackToPagesOfTheConsoleOnly(String page, String location) {
    Response departure = get("/login?page=" + URLEncoder.encode(page, UTF_8));

    Response arrival = get("/sso-callback?state=s1&code=c");

    assertEquals("https://p/?back=http://skep.example.com", departure.headers().get("location"));
    assertEquals(location, arrival.headers().get("location"));
    assertEquals(Set.of("skep-session", "X-CSRF-TOKEN"), jar.keySet());
    assertTrue(cookies(arrival).stream().allMatch(cookie -> cookie.contains("Secure")));
  }

  @Test
  void shouldKeepTheLatestAttemptsAndReportFailuresToTheConsole() {
    for (int tab = 0; tab < 4; tab++) send("POST", "/login", "provider=p");
    assertEquals(Set.of("skep-attempt-s2", "skep-attempt-s3", "skep-attempt-s4"), jar.keySet());

    get("/sso-callback?state=s1&code=c");
    assertTrue(jar.get("skep-sign-in-problem").contains("there%20is%20none"));
    get("/sso-callback?state=s2&error=e");
    assertEquals("No%3B%20%22never%22", jar.get("skep-sign-in-problem"));
    assertFalse(jar.containsKey("skep-session"));
  }

  @Test
  void shouldSignOutByAnAddressThatWasTypedAndByNoLink() {
    signIn("a");
    get("/logout");
    headers.put("sec-fetch-site", "cross-site");
    get("/logout");
    headers.put("sec-fetch-site", "same-origin");
    get("/logout");
    assertNull(sessions.ended);

    headers.put("sec-fetch-site", "none");

    assertEquals("https://p/leave", get("/logout").headers().get("location"));
    assertEquals("a", sessions.ended.sealed());
  }

  @Test
  void shouldRefuseFormsWithoutRepeatingThem() {
    Response malformed = signIn("hush%");

    assertEquals(400, malformed.status());
    assertFalse(text(malformed).contains("hush"));
    assertEquals(400, send("POST", "/login", "{\"username\":\"ada\"}").status());
    assertEquals(401, send("POST", "/login", "token=t").status());
  }
}
