package io.skep.http;

import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The address at which a request's client reaches the server, perhaps through a reverse proxy: by
/// `Forwarded` (RFC 7239), else `X-Forwarded-*`, else a browser's `Origin`, else `Host`. Malformed
/// values are passed over.
///
/// Any client can send these headers. So this is only for addresses that go back to the same
/// client, and never decides what it may do.
public final class PublicAddress {
  private static final Pattern PREFIX = Pattern.compile("[A-Za-z0-9._~%:@+=/-]*");
  private static final Pattern PAIR =
      Pattern.compile("\\G\\s*([A-Za-z]+)=(?:\"([^\"]*)\"|([^\\s;,\"]*))\\s*(?:;|(?=,)|$)");

  private final RequestHead head;

  public PublicAddress(RequestHead head) {
    this.head = head;
  }

  /// What stands before the server's own paths, such as `/skep`; empty if nothing does.
  public String prefix() {
    String stripped = first("x-forwarded-prefix");
    String own = head.target().contextPath();
    if (stripped == null || !PREFIX.matcher(stripped).matches()) return own;
    String prefix = Target.prefix(stripped);
    // Some proxies name a prefix that they leave in the path.
    return prefix.equals(own) ? own : prefix + own;
  }

  /// The whole address of a path of the server; without scheme and host if no header names a host.
  ///
  /// @param path begins with a slash
  public String url(String path) {
    Authority authority = authority();
    return (authority == null ? "" : scheme() + "://" + authority) + prefix() + path;
  }

  /// How an answer to this request refers to a path of the server, as in `Location`. Relative if a
  /// proxy may have stripped a prefix without naming it.
  ///
  /// @param path begins with a slash
  public String reference(String path) {
    if (!prefix().isEmpty() || !isProxied()) return prefix() + path;
    int depth = (int) head.target().path().chars().filter(c -> c == '/').count() - 1;
    return (depth <= 0 ? "./" : "../".repeat(depth)) + path.substring(1);
  }

  private boolean isProxied() {
    return head.isHttp10()
        || head.header("forwarded") != null
        || head.header("x-forwarded-for") != null
        || head.header("via") != null;
  }

  /// The host that a proxy says its client asked for, without a port unless it names one.
  @Nullable Authority forwardedHost() {
    Authority host = Authority.parse(forwarded("host"));
    return host != null ? host : Authority.parse(first("x-forwarded-host"));
  }

  private String scheme() {
    String told = forwarded("proto");
    if (told == null) told = first("x-forwarded-proto");
    if (told == null && origin() != null)
      told = Objects.requireNonNull(head.header("origin")).split(":", -1)[0];
    told = told == null ? "" : told.toLowerCase(Locale.ROOT);
    if (told.equals("http") || told.equals("https")) return told;
    return head.peers().isTls() ? "https" : "http";
  }

  private @Nullable Authority authority() {
    Authority origin = origin();
    Authority host = forwardedHost();
    // nginx's $host has no port.
    if (origin != null && (host == null || host.name().equals(origin.name()))) return origin;
    if (host == null) host = Authority.parse(head.host());
    if (host == null) return null;
    Authority withPort = Authority.parse(host.name() + ":" + first("x-forwarded-port"));
    if (withPort == null || host.port() != Authority.NO_PORT) return host;
    return withPort.port() == (scheme().equals("https") ? 443 : 80) ? host : withPort;
  }

  /// That of a page which asks for a change: [BrowserGuard] has found it to be the server's own.
  private @Nullable Authority origin() {
    return head.isRead() ? null : Authority.parse(head.header("origin"));
  }

  /// A parameter of the first element, which is that of the proxy next to the client.
  private @Nullable String forwarded(String name) {
    String header = head.header("forwarded");
    if (header == null) return null;
    for (Matcher pair = PAIR.matcher(header); pair.find(); ) {
      if (pair.group(1).equalsIgnoreCase(name))
        return pair.group(2) != null ? pair.group(2) : pair.group(3);
    }
    return null;
  }

  private @Nullable String first(String header) {
    String values = head.header(header);
    return values == null ? null : values.split(",", 2)[0].strip();
  }
}
