package io.skep.adapter.rest.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.cookie.CookieHeaderNames.SameSite;
import io.netty.handler.codec.http.cookie.DefaultCookie;
import io.netty.handler.codec.http.cookie.ServerCookieEncoder;
import io.skep.adapter.rest.http.Cookies;
import io.skep.adapter.rest.http.Request;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.session.Sessions;
import io.skep.port.in.session.Sessions.Departure;
import io.skep.port.in.session.Sessions.Presented;
import io.skep.port.in.session.Sessions.Ticket;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the cookies of one request, and collects those that its answer sets.
final class CookieJar {
  /// Browsers keep 4096 bytes of name and value.
  private static final int PART_CHARS = 3_900;

  private static final String ATTEMPT = "skep-attempt-";
  private static final String PROBLEM = "skep-sign-in-problem";

  /// Tabs that can be at the provider at once.
  private static final int MAX_ATTEMPTS = 3;

  private static final int NAMED_STATE_CHARS = 12;
  private static final int MAX_PROBLEM_CHARS = 400;
  private static final int PROBLEM_SECONDS = 60;
  private static final long UNTIL_CLOSED = DefaultCookie.UNDEFINED_MAX_AGE;

  /// A sign-in that is under way.
  ///
  /// @param page of the console, which was asked for
  record Attempt(String sealed, String page) {}

  private final Cookies sent;
  private final String prefix;
  private final List<DefaultCookie> changed = new ArrayList<>();
  private boolean isSecure;

  CookieJar(Request request) {
    sent = new Cookies(request::header);
    prefix = request.publicAddress().prefix();
    isSecure = request.publicAddress().url("/").startsWith("https:");
  }

  /// Marks cookies as secure, for an HTTPS request whose headers do not show the scheme.
  void secure() {
    isSecure = true;
  }

  @Nullable Presented session(boolean isChange) {
    return sent.session(isChange);
  }

  /// @throws Problem if a browser would not keep it
  void keep(Ticket ticket) {
    String sealed = ticket.sealed();
    int parts = Math.ceilDiv(sealed.length(), PART_CHARS);
    if (parts > Cookies.MAX_PARTS)
      throw Problem.invalid(
          "Expected a session of at most %d bytes, but it has %d. Configure the identity provider to put fewer claims or groups into its tokens"
              .formatted(Cookies.MAX_PARTS * PART_CHARS, sealed.length()));
    for (int index = 0; index < parts; index++) {
      int end = Math.min(sealed.length(), (index + 1) * PART_CHARS);
      String mark = index < parts - 1 ? Cookies.GOES_ON : "";
      set(Cookies.part(index), sealed.substring(index * PART_CHARS, end) + mark, UNTIL_CLOSED);
    }
    dropParts(parts);
    set(Cookies.CSRF, ticket.csrfToken(), UNTIL_CLOSED).setHttpOnly(false);
  }

  void dropSession() {
    dropParts(0);
    drop(Cookies.CSRF);
  }

  private void dropParts(int from) {
    for (int index = from; index < Cookies.MAX_PARTS; index++) drop(Cookies.part(index));
  }

  void keep(Departure departure, String page) {
    List<String> others = sent.names().stream().filter(name -> name.startsWith(ATTEMPT)).toList();
    others.subList(0, Math.max(0, others.size() - (MAX_ATTEMPTS - 1))).forEach(this::drop);
    String encoded = Base64.getUrlEncoder().withoutPadding().encodeToString(page.getBytes(UTF_8));
    set(nameOf(departure.state()), departure.attempt() + "~" + encoded, Sessions.ATTEMPT_SECONDS);
  }

  /// Gives an attempt once; `null` if this browser has none with this state.
  @Nullable Attempt takeAttempt(@Nullable String state) {
    if (state == null || !state.matches("[\\w-]+")) return null;
    String[] both = String.valueOf(sent.get(nameOf(state))).split("~", -1);
    drop(nameOf(state));
    try {
      return both.length == 2
          ? new Attempt(both[0], new String(Base64.getUrlDecoder().decode(both[1]), UTF_8))
          : null;
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  private static String nameOf(String state) {
    return ATTEMPT + state.substring(0, Math.min(state.length(), NAMED_STATE_CHARS));
  }

  /// Has the console show why a sign-in has failed. In the address, anybody could write that.
  void tell(String problem) {
    String cut = problem.substring(0, Math.min(problem.length(), MAX_PROBLEM_CHARS));
    set(PROBLEM, URLEncoder.encode(cut, UTF_8).replace("+", "%20"), PROBLEM_SECONDS)
        .setHttpOnly(false);
  }

  private void drop(String name) {
    if (sent.get(name) != null) set(name, "", 0);
  }

  private DefaultCookie set(String name, String value, long seconds) {
    var cookie = new DefaultCookie(name, value);
    // Without a path the browser takes the folder of the route, which is right also where a proxy
    // strips a prefix without naming it. So all routes that set cookies are at the top.
    if (!prefix.isEmpty()) cookie.setPath(prefix);
    cookie.setHttpOnly(true);
    cookie.setSameSite(SameSite.Lax);
    cookie.setMaxAge(seconds);
    changed.add(cookie);
    return cookie;
  }

  /// The response with the cookies that were set.
  Response addTo(Response response) {
    Response whole = response.with("cache-control", "no-store");
    for (DefaultCookie cookie : changed) {
      cookie.setSecure(isSecure);
      whole = whole.withCookie(ServerCookieEncoder.STRICT.encode(cookie));
    }
    return whole;
  }
}
