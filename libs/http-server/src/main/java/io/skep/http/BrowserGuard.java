package io.skep.http;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Refuses requests that pages of other origins make a browser send. A browser sends what a page
/// asks for to whatever the browser can reach: from another site (cross-site request forgery), or
/// from a name that the page's owner points at this machine (DNS rebinding). Programs are never
/// refused. ADR 41 has the reasons for each rule.
public final class BrowserGuard {
  private static final String ANY = "*";

  private final List<String> allowed;
  private final String advice;

  /// @param allowedHosts names such as `skep.example.com` and `*.example.com`, or `*`. If there are
  ///   any, browsers may use only these and the machine's own, also through a proxy.
  /// @param advice what to do about a refusal, for its message
  public BrowserGuard(List<String> allowedHosts, String advice) {
    allowed = allowedHosts.stream().map(BrowserGuard::name).toList();
    this.advice = advice;
  }

  /// People also write a whole address.
  private static String name(String entry) {
    return entry.strip().toLowerCase(Locale.ROOT).replaceAll("^https?://|(:[0-9]+)?(/.*)?$", "");
  }

  /// Lets a request pass unless it is one of a foreign page.
  ///
  /// @throws Problem with status 403
  public void check(RequestHead head) {
    if (!isOfBrowser(head)) return;
    if (!head.isRead()) checkSite(head);
    if (allowed.contains(ANY)) return;
    if (!allowed.isEmpty() || (head.peers().isServerLoopback() && isDirect(head)))
      checkName("Host", head.host());
    // Behind a proxy, Host may be the server's address.
    if (!allowed.isEmpty() && !head.isRead()) checkName("Origin", head.header("origin"));
  }

  private static boolean isOfBrowser(RequestHead head) {
    if (head.header("origin") != null || head.header("sec-fetch-site") != null) return true;
    // Only a read over plain HTTP from a page of the same name has neither. Node's fetch sends a
    // language too, and of the Sec-Fetch headers only the mode.
    if (!head.isRead() || head.header("sec-fetch-mode") != null) return false;
    boolean hasLanguage = head.header("accept-language") != null;
    String agent = head.header("user-agent");
    if (agent != null && agent.startsWith("Mozilla/"))
      return hasLanguage || head.header("referer") != null;
    // A script can replace the agent, but remove none of these.
    return hasLanguage && head.header("accept-encoding") != null && keepsAliveAsBrowsersDo(head);
  }

  private static boolean keepsAliveAsBrowsersDo(RequestHead head) {
    return !head.isHttp10() && "keep-alive".equals(head.header("connection"));
  }

  /// Whether no proxy is in between. `X-Forwarded-*` proves nothing, because a script can set it.
  private static boolean isDirect(RequestHead head) {
    if (head.isHttp10() || head.header("via") != null) return false;
    Authority host = Authority.parse(head.host());
    // With another port it may have come through a tunnel.
    return host == null
        || host.port() == head.peers().server().getPort()
        || keepsAliveAsBrowsersDo(head);
  }

  private void checkSite(RequestHead head) {
    String site = head.header("sec-fetch-site");
    if (site != null) {
      if (site.equals("same-origin") || site.equals("none")) return;
      throw otherSite("Sec-Fetch-Site is '%s'".formatted(site));
    }
    // A page can add a header to a request for another site only if that site agrees (CORS), and
    // this server never does.
    if (head.header("x-requested-with") != null) return;
    Authority origin = Authority.parse(head.header("origin"));
    if (origin == null || !isOwn(origin, head)) {
      throw otherSite(
          "Origin is '%s' and Host '%s': %s".formatted(head.header("origin"), head.host(), advice));
    }
  }

  private boolean isOwn(Authority origin, RequestHead head) {
    Authority host = Authority.parse(head.host());
    return origin.equals(host)
        || (!isDirect(head) && isForwarded(origin, host))
        || isForwarded(origin, new PublicAddress(head).forwardedHost())
        || (!TrustedHostNames.has(origin.name()) && allowed.contains(origin.name()));
  }

  /// Proxies often leave out the port.
  private static boolean isForwarded(Authority origin, @Nullable Authority host) {
    return origin.equals(host) || new Authority(origin.name(), Authority.NO_PORT).equals(host);
  }

  private void checkName(String header, @Nullable String value) {
    if (value == null) return;
    Authority authority = Authority.parse(value);
    if (authority != null
        && (isAllowed(authority.name()) || TrustedHostNames.has(authority.name()))) return;
    throw forbidden(
        "Expected a browser to use an IP address, localhost or an allowed host name, but %s is '%s': %s. Other clients may use any name"
            .formatted(header, value, advice));
  }

  private boolean isAllowed(String name) {
    return allowed.stream()
        .anyMatch(one -> one.startsWith("*.") ? name.endsWith(one.substring(1)) : name.equals(one));
  }

  private static Problem otherSite(String what) {
    return forbidden("Expected a same-origin request, but " + what);
  }

  private static Problem forbidden(String detail) {
    return new Problem(403, "FORBIDDEN", detail);
  }
}
