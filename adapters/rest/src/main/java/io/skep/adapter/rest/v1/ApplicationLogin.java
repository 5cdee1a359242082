package io.skep.adapter.rest.v1;

import dagger.Lazy;
import io.netty.handler.codec.http.cookie.CookieHeaderNames.SameSite;
import io.netty.handler.codec.http.cookie.DefaultCookie;
import io.netty.handler.codec.http.cookie.ServerCookieEncoder;
import io.skep.adapter.rest.http.Cookies;
import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.session.SessionRoutes;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.Access;
import io.skep.port.in.access.Operation;
import io.skep.port.in.session.Sessions;
import io.skep.port.in.session.Sessions.Presented;
import io.skep.port.in.session.Sessions.Ticket;
import java.util.Map;
import java.util.function.Function;

/// The sign-in of Operate and Tasklist clients, which exchanges a password for a cookie. The
/// session behaves and expires like a browser's.
record ApplicationLogin(Access access, Lazy<Sessions> sessions) {
  /// Clients require a cookie even if authentication is disabled.
  private static final Ticket OPEN = new Ticket("open", "open", 0);

  /// @param base such as `/operate`, or empty
  void addTo(RouteTable table, String base) {
    table
        .requiring(Operation.OPEN)
        .post(base + "/api/login", later(this::signIn))
        .post(base + "/api/logout", later(this::signOut));
  }

  /// Off the event loop, since passwords are hashed and partition 1 is asked.
  private static Handler later(Function<Request, Response> answer) {
    return SessionRoutes.offEventLoop(
        request -> answer.apply(request).with("cache-control", "no-store"));
  }

  private Response signIn(Request request) {
    Ticket ticket = access.isOpen() ? OPEN : ticket(request);
    String value = ticket.sealed() + Cookies.BEFORE_TOKEN + ticket.csrfToken();
    return withCookies(request, value, DefaultCookie.UNDEFINED_MAX_AGE)
        .with(Cookies.CSRF, ticket.csrfToken());
  }

  /// The Java clients send a form, the JavaScript SDK a query.
  private Ticket ticket(Request request) {
    Map<String, String> fields =
        request.bytes().length == 0 ? request.query() : SessionRoutes.form(request);
    String name = fields.get("username");
    String password = fields.get("password");
    if (name != null && password != null) return sessions.get().signInWithPassword(name, password);
    throw Problem.invalid(
        "Expected a form (application/x-www-form-urlencoded) with username and password, but it lacks one");
  }

  private Response signOut(Request request) {
    Presented session = access.isOpen() ? null : new Cookies(request::header).session(true);
    if (session != null) sessions.get().signOut(session, request.publicAddress().url(""));
    return withCookies(request, "", 0);
  }

  private static Response withCookies(Request request, String value, long seconds) {
    Response response = Response.done();
    for (String name : Cookies.OF_APPLICATIONS) {
      var cookie = new DefaultCookie(name, value);
      cookie.setPath(request.publicAddress().prefix() + "/");
      cookie.setHttpOnly(true);
      cookie.setSameSite(SameSite.Strict);
      cookie.setSecure(request.publicAddress().url("/").startsWith("https:"));
      cookie.setMaxAge(seconds);
      response = response.withCookie(ServerCookieEncoder.STRICT.encode(cookie));
    }
    return response;
  }
}
