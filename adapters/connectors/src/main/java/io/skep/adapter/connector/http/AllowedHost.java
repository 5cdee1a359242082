package io.skep.adapter.connector.http;

import java.net.InetAddress;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// An entry of the list of hosts that connectors may call: `shop.example.com`, `*.example.com`,
/// `*`, `10.1.2.3`, `10.1.0.0/16` or `[fd00::]/8`, each with or without `:port`.
///
/// @param text as it was written
/// @param name in lower case, with its `*`; empty for addresses
/// @param network `null` for names
/// @param prefixBits how many leading bits of the network an address has to share
/// @param port 0 for any
public record AllowedHost(
    String text, String name, @Nullable InetAddress network, int prefixBits, int port) {
  private static final Pattern FORM =
      Pattern.compile(
          "(?:(?<address>\\d{1,3}(?:\\.\\d{1,3}){3}|\\[[0-9a-f:.]+])(?:/(?<bits>\\d{1,3}))?"
              + "|(?<name>\\*|(?:\\*\\.)?(?:[\\w-]+\\.)*[\\w-]*[a-z][\\w-]*))"
              + "(?::(?<port>\\d{1,5}))?");

  /// Looks no name up.
  ///
  /// @throws IllegalArgumentException if it has none of the forms
  public static AllowedHost parse(String text) {
    Matcher parts = FORM.matcher(text.toLowerCase(Locale.ROOT));
    if (text.length() > 300 || !parts.matches()) throw wrong(text);
    int port = parts.group("port") == null ? 0 : Integer.parseInt(parts.group("port"));
    if (parts.group("port") != null && (port < 1 || port > 65_535)) throw wrong(text);
    if (parts.group("name") != null)
      return new AllowedHost(text, parts.group("name"), null, 0, port);
    InetAddress network = InetAddress.ofLiteral(parts.group("address"));
    int all = 8 * network.getAddress().length;
    int bits = parts.group("bits") == null ? all : Integer.parseInt(parts.group("bits"));
    if (bits > all) throw wrong(text);
    return new AllowedHost(text, "", network, bits, port);
  }

  private static IllegalArgumentException wrong(String text) {
    return new IllegalArgumentException(
        "Expected a host, an address or a network, but got '%s'".formatted(text));
  }

  /// Whether it can allow a call, as far as that is known without looking the host up.
  ///
  /// @param host in lower case
  public boolean mayAllow(String host, int port) {
    return hasPort(port) && (network != null || hasName(host));
  }

  boolean hasPort(int other) {
    return port == 0 || port == other;
  }

  boolean isWildcard() {
    return name.startsWith("*");
  }

  /// @param host in lower case
  boolean hasName(String host) {
    return isWildcard() ? host.endsWith(name.substring(1)) : !name.isEmpty() && name.equals(host);
  }

  boolean contains(InetAddress address) {
    if (network == null) return false;
    byte[] own = network.getAddress();
    byte[] other = address.getAddress();
    if (own.length != other.length) return false;
    for (int bit = 0; bit < prefixBits; bit++) {
      if (((own[bit / 8] ^ other[bit / 8]) & (0x80 >> (bit % 8))) != 0) return false;
    }
    return true;
  }
}
