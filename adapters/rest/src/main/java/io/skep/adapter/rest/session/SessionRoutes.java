package io.skep.adapter.rest.session;

import static io.skep.adapter.rest.http.Handler.now;
import static java.nio.charset.StandardCharsets.UTF_8;

import dagger.Lazy;
import io.skep.adapter.rest.http.Cookies;
import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.SessionProblems;
import io.skep.adapter.rest.session.CookieJar.Attempt;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.http.Target;
import io.skep.port.in.access.Operation;
import io.skep.port.in.session.Sessions;
import io.skep.port.in.session.Sessions.Arrival;
import io.skep.port.in.session.Sessions.Departure;
import io.skep.port.in.session.Sessions.Presented;
import io.skep.port.in.session.Sessions.Ticket;
import io.skep.port.in.session.Sessions.Ways;
import io.skep.port.in.session.SignInException;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Routes by which browsers sign in and out. Providers have `/sso-callback` and `/post-logout`
/// registered.
public final class SessionRoutes implements RouteTable.Source {
  private static final String HOME = "#/";

  /// A page of the console. Being a fragment, it leads to no other site.
  private static final Pattern PAGE = Pattern.compile("#/[!-~]{0,1200}");

  private static final int MAX_FORM_BYTES = 32 * 1024;

  private final Lazy<Sessions> sessions;

  @Inject
  public SessionRoutes(Lazy<Sessions> sessions) {
    this.sessions = sessions;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.OPEN)
        .get("/session", later((_, _) -> ways()))
        .post("/session", later(this::renew))
        .get("/login", later(this::followLink))
        .post("/login", later(this::signIn))
        .get("/sso-callback", later(this::arrive))
        .get("/logout", later(this::signOutByLink))
        .post("/logout", later(this::signOut))
        .get("/post-logout", now(request -> toConsole(request, HOME)));
  }

  /// Off the event loop, since providers and partition 1 are asked.
  public static Handler offEventLoop(Function<Request, Response> answer) {
    return (request, client) ->
        Thread.startVirtualThread(
            () -> {
              try {
                client.answer(answer.apply(request));
              } catch (SignInException e) {
                client.fail(SessionProblems.of(e));
              } catch (RuntimeException e) {
                client.fail(e);
              }
            });
  }

  private static Handler later(BiFunction<Request, CookieJar, Response> answer) {
    return offEventLoop(
        request -> {
          var cookies = new CookieJar(request);
          return cookies.addTo(answer.apply(request, cookies));
        });
  }

  private Response ways() {
    Ways ways = sessions.get().ways();
    var json =
        new JsonWriter()
            .open()
            .bool("passwords", ways.hasPasswords())
            .bool("tokens", ways.hasTokens())
            .openArray("providers");
    for (Sessions.Provider provider : ways.providers()) {
      json.open()
          .text("id", provider.id())
          .text("name", provider.name())
          .bool("browsers", provider.isForBrowsers())
          .text("issuer", provider.issuer())
          .text("cliClientId", provider.cliClientId())
          .texts("scope", provider.scope())
          .open("parameters");
      provider.parameters().forEach(json::text);
      json.close().close();
    }
    return Response.json(json.closeArray().close());
  }

  private Response signIn(Request request, CookieJar cookies) {
    Map<String, String> form = form(request);
    String provider = form.get("provider");
    if (provider != null) return location(depart(provider, form.get("page"), request, cookies));
    String name = form.get("username");
    String password = form.get("password");
    String token = form.get("token");
    if (name != null && password != null)
      return given(sessions.get().signInWithPassword(name, password), cookies);
    if (token != null) return given(sessions.get().signInWithToken(token), cookies);
    throw Problem.invalid(
        "Expected a form (application/x-www-form-urlencoded) with username and password, with token or with provider, but it has none of these");
  }

  /// The fields of a body that may have a password.
  ///
  /// @throws Problem if it is too long or malformed
  public static Map<String, String> form(Request request) {
    if (request.bytes().length > MAX_FORM_BYTES)
      throw Problem.invalid(
          "Expected a form of at most %d bytes, but it has %d"
              .formatted(MAX_FORM_BYTES, request.bytes().length));
    try {
      return new Target(null, "", "", new String(request.bytes(), UTF_8)).parameters();
    } catch (Problem _) {
      // Its message would repeat the password.
      throw Problem.unreadable(
          "Expected two hex digits after each % in the form, but one lacks them: write %25 for a percent sign");
    }
  }

  private Response renew(Request request, CookieJar cookies) {
    Presented session = cookies.session(true);
    if (session == null)
      throw new SignInException(
          SignInException.Reason.UNKNOWN, "Expected a session, but there is none. Sign in");
    return given(sessions.get().renew(session), cookies);
  }

  private static Response given(Ticket ticket, CookieJar cookies) {
    cookies.keep(ticket);
    return Response.json(new JsonWriter().open().number("renewInMs", ticket.renewInMs()).close())
        .with(Cookies.CSRF, ticket.csrfToken());
  }

  /// Straight to the provider if there is no choice to make.
  private Response followLink(Request request, CookieJar cookies) {
    Ways ways = sessions.get().ways();
    List<Sessions.Provider> providers =
        ways.providers().stream().filter(Sessions.Provider::isForBrowsers).toList();
    boolean isOnlyWay = providers.size() == 1 && !ways.hasPasswords();
    String named = request.query("provider");
    String provider = named == null && isOnlyWay ? providers.getFirst().id() : named;
    String page = page(request.query("page"));
    if (provider == null) return toConsole(request, page);
    return orToConsole(
        request, page, cookies, () -> Response.redirect(depart(provider, page, request, cookies)));
  }

  private String depart(
      String provider, @Nullable String page, Request request, CookieJar cookies) {
    Departure departure = sessions.get().depart(provider, baseUrl(request));
    cookies.keep(departure, page(page));
    return departure.location();
  }

  private Response arrive(Request request, CookieJar cookies) {
    Attempt attempt = cookies.takeAttempt(request.query("state"));
    if (attempt == null) {
      cookies.tell(
          "Expected a sign-in that this browser started in the last %d minutes, but there is none. Sign in again"
              .formatted(Sessions.ATTEMPT_SECONDS / 60));
      return toConsole(request, HOME);
    }
    String page = page(attempt.page());
    return orToConsole(
        request,
        page,
        cookies,
        () -> {
          Arrival arrival = sessions.get().arrive(attempt.sealed(), request.query());
          if (arrival.isSecure()) cookies.secure();
          cookies.keep(arrival.ticket());
          return toConsole(request, page);
        });
  }

  private Response signOut(Request request, CookieJar cookies) {
    return location(end(cookies.session(true), request, cookies));
  }

  /// A link cannot carry the token against forgery, so it counts only if the browser says that it
  /// was typed. Our own pages show links and images of users.
  private Response signOutByLink(Request request, CookieJar cookies) {
    if (!"none".equals(request.header("sec-fetch-site"))) return toConsole(request, HOME);
    String location = end(cookies.session(false), request, cookies);
    return location == null ? toConsole(request, HOME) : Response.redirect(location);
  }

  private @Nullable String end(@Nullable Presented session, Request request, CookieJar cookies) {
    cookies.dropSession();
    try {
      return session == null ? null : sessions.get().signOut(session, baseUrl(request));
    } catch (SignInException e) {
      // A session that cannot be read at the moment must still leave this browser.
      if (e.reason() == SignInException.Reason.UNAVAILABLE) return null;
      throw e;
    }
  }

  /// For responses that the browser displays directly: shows a failure on the sign-in page.
  private static Response orToConsole(
      Request request, String page, CookieJar cookies, Supplier<Response> answer) {
    try {
      return answer.get();
    } catch (SignInException | Problem e) {
      cookies.tell(String.valueOf(e.getMessage()));
      return toConsole(request, page);
    }
  }

  private static Response location(@Nullable String location) {
    return Response.json(new JsonWriter().open().text("location", location).close());
  }

  private static Response toConsole(Request request, String page) {
    return Response.redirect(request.publicAddress().reference("/" + page));
  }

  private static String page(@Nullable String asked) {
    return asked != null && PAGE.matcher(asked).matches() ? asked : HOME;
  }

  private static String baseUrl(Request request) {
    return request.publicAddress().url("");
  }
}
