package io.skep.adapter.config.outgoing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.port.out.OutgoingProxy.Server;
import java.net.InetAddress;
import java.net.URLDecoder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The address of a proxy, as `HTTPS_PROXY` has it: `http://user:password@host:port`.
public final class ProxyUrl {
  /// What an address may be, for messages.
  public static final String SYNTAX = "an address such as http://proxy.example.com:3128";

  private static final Pattern FORM =
      Pattern.compile(
          "(?i)(?:(?<scheme>[a-z0-9]+)://)?(?:(?<user>[^:/]*)(?::(?<password>.*))?@)?"
              + "(?:(?<name>[\\w.-]+)|\\[(?<address>[0-9a-f:.]+)])(?::(?<port>\\d{1,5}))?/?");

  private ProxyUrl() {}

  /// Reads an address. The scheme is optional, and the default port is 80.
  ///
  /// @throws IllegalArgumentException if it is invalid; the message says why, and quotes nothing
  public static Server parse(String text) {
    Matcher parts = FORM.matcher(text.strip());
    if (!parts.matches()) throw new IllegalArgumentException("it has another form");
    if (parts.group("scheme") != null && !parts.group("scheme").equalsIgnoreCase("http")) {
      throw new IllegalArgumentException(
          "its scheme is not http. Skep reaches the proxy by plain HTTP, also for https: calls");
    }
    int port = parts.group("port") == null ? 80 : Integer.parseInt(parts.group("port"));
    if (port < 1 || port > 65_535)
      throw new IllegalArgumentException("its port is not between 1 and 65535");
    String host =
        parts.group("name") == null ? address(parts.group("address")) : parts.group("name");
    return new Server(host, port, decoded(parts.group("user")), decoded(parts.group("password")));
  }

  private static String address(String text) {
    try {
      var _ = InetAddress.ofLiteral("[" + text + "]");
      return text;
    } catch (IllegalArgumentException _) {
      throw new IllegalArgumentException("its host is not an IPv6 address");
    }
  }

  private static String decoded(@Nullable String text) {
    try {
      return text == null ? "" : URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
    } catch (IllegalArgumentException _) {
      throw new IllegalArgumentException("its credentials have a % that is not written as %25");
    }
  }

  /// Any text, with `***` for what may be credentials.
  public static String masked(String text) {
    return text.replaceFirst("(?s)^(\\s*[a-zA-Z0-9]+://)?.*@", "$1***@");
  }
}
