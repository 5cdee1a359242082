package io.skep.adapter.config.outgoing;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The hosts that are called without a proxy, in the syntax of `NO_PROXY`. No name is looked up, so
/// an address or a network matches only a host that is written as an address.
public final class NoProxy {
  /// What an entry may be, for messages.
  public static final String SYNTAX =
      "hosts separated by commas, such as example.com, .svc, db:8443, 10.0.0.0/8, fd00::/8 or *";

  private static final String IPV4 = "\\d{1,3}(?:\\.\\d{1,3}){3}";
  private static final Pattern ADDRESS = Pattern.compile(IPV4 + "|\\[?[0-9a-f.]*:[0-9a-f:.]*]?");
  private static final Pattern ENTRY =
      Pattern.compile(
          "(?:(?<address>"
              + IPV4
              + "|\\[[0-9a-f:.]+]|(?:[0-9a-f]*:){2}[0-9a-f:.]*)(?:/(?<bits>\\d{1,3}))?"
              + "|(?<all>\\*)"
              + "|(?:\\*?\\.)?(?<name>(?:[\\w-]+\\.)*[\\w-]*[a-z][\\w-]*)\\.?)"
              + "(?::(?<port>\\d{1,5}))?");
  private static final int LONGEST_ENTRY = 300;

  private final List<Entry> entries;

  /// @param name matches itself and the names below it; empty for every host, or for a network
  /// @param port 0 for any
  private record Entry(
      String text, String name, @Nullable InetAddress network, int prefixBits, int port) {
    boolean matches(String host, @Nullable InetAddress address) {
      if (network == null) return name.isEmpty() || host.equals(name) || host.endsWith("." + name);
      if (address == null) return false;
      byte[] own = network.getAddress();
      byte[] other = address.getAddress();
      if (own.length != other.length) return false;
      for (int bit = 0; bit < prefixBits; bit++)
        if (((own[bit / 8] ^ other[bit / 8]) & (0x80 >> (bit % 8))) != 0) return false;
      return true;
    }
  }

  private NoProxy(List<Entry> entries) {
    this.entries = entries;
  }

  /// Reads entries that are separated by commas or blanks.
  ///
  /// @throws IllegalArgumentException for an entry that is not in the [#SYNTAX]; the message is
  ///   that entry
  public static NoProxy parse(String text) {
    return new NoProxy(
        Arrays.stream(text.split("[,\\s]+"))
            .filter(entry -> !entry.isEmpty())
            .map(NoProxy::entry)
            .toList());
  }

  private static Entry entry(String text) {
    if (text.length() > LONGEST_ENTRY) throw new IllegalArgumentException(text);
    Matcher parts = ENTRY.matcher(text.toLowerCase(Locale.ROOT));
    if (!parts.matches()) throw new IllegalArgumentException(text);
    int port = parts.group("port") == null ? 0 : Integer.parseInt(parts.group("port"));
    if (parts.group("port") != null && (port < 1 || port > 65_535))
      throw new IllegalArgumentException(text);
    if (parts.group("address") == null)
      return new Entry(text, parts.group("all") == null ? parts.group("name") : "", null, 0, port);
    InetAddress network = literal(parts.group("address"));
    if (network == null) throw new IllegalArgumentException(text);
    int all = 8 * network.getAddress().length;
    int bits = parts.group("bits") == null ? all : Integer.parseInt(parts.group("bits"));
    if (bits > all) throw new IllegalArgumentException(text);
    return new Entry(text, "", network, bits, port);
  }

  private static @Nullable InetAddress literal(String host) {
    try {
      return ADDRESS.matcher(host).matches() ? InetAddress.ofLiteral(host) : null;
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  /// Whether a call is direct. `localhost`, loopback and link-local addresses always are, because
  /// they would lead elsewhere from the proxy.
  ///
  /// @param host a name or an address, with or without brackets
  public boolean has(String host, int port) {
    String name = host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
    InetAddress address = literal(name);
    if (name.equals("localhost") || name.endsWith(".localhost")) return true;
    if (address != null && (address.isLoopbackAddress() || address.isLinkLocalAddress()))
      return true;
    return entries.stream()
        .anyMatch(
            entry -> (entry.port() == 0 || entry.port() == port) && entry.matches(name, address));
  }

  /// The entries as they were written, separated by commas.
  @Override
  public String toString() {
    return entries.stream().map(Entry::text).collect(Collectors.joining(","));
  }
}
