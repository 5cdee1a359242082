package io.skep.adapter.connector.http;

import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.http.MemberPorts.Finding;
import io.skep.port.out.OutgoingProxy;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// Decides to which addresses of a host a connector may connect.
///
/// The user who deploys a model, and often the one who starts an instance, chooses the host, and
/// the owner of a name chooses its addresses. So the broader an entry is, the fewer kinds of
/// address it allows.
public record HostGuard(List<AllowedHost> allowed, MemberPorts members, Resolver resolver) {
  /// The code of the error for a host that may not be called.
  public static final String REFUSED = "HOST_NOT_ALLOWED";

  /// Not `0x7f000001` or `0177.1`, which are addresses in C but not in Java, nor below `localhost`.
  private static final Pattern PLAIN_NAME =
      Pattern.compile("(?:[^:%\\[]*\\.)?(?!(?:\\d+|0x[0-9a-f]*|localhost)$)[^.:%\\[]+");

  /// The addresses to connect to, one or more.
  ///
  /// @param host a name or a literal address
  /// @throws ConnectorException with [#REFUSED] if there are none
  /// @throws UnknownHostException if the list has the name, and it has no address
  public List<InetAddress> addresses(String host, int port) throws UnknownHostException {
    String name = host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
    List<AllowedHost> entries =
        allowed.stream().filter(entry -> entry.mayAllow(name, port)).toList();
    // A DNS lookup leaks information to the owner of the name, so avoid needless lookups.
    if (entries.isEmpty()) throw unlisted(host, port);
    List<InetAddress> resolved;
    try {
      resolved = resolver.resolve(host);
    } catch (UnknownHostException e) {
      if (entries.stream().anyMatch(entry -> entry.hasName(name))) throw e;
      throw unlisted(host, port);
    }
    var open = new ArrayList<InetAddress>();
    ConnectorException refusal = unlisted(host, port);
    for (InetAddress address : resolved) {
      List<AllowedHost> opening =
          entries.stream().filter(entry -> opens(entry, name, address)).toList();
      Finding finding = members.find(address, port, resolver);
      if (finding == Finding.OF_A_MEMBER) {
        refusal =
            refused(host, port, "that is a port of this cluster, which connectors never call");
      } else if (opening.isEmpty()) {
        if (entries.stream().anyMatch(entry -> entry.hasName(name)))
          refusal = refused(host, port, "its address is not public: add the address to the list");
      } else if (finding == Finding.BESIDE_A_BROKER
          && opening.stream().allMatch(entry -> entry.port() == 0)) {
        refusal = refused(host, port, "a broker runs on that machine: list the host with its port");
      } else {
        open.add(address);
      }
    }
    if (open.isEmpty()) throw refusal;
    return open;
  }

  /// Checks a name of the list that only a proxy can resolve. An entry with that exact name allows
  /// private addresses anyway, but a wildcard promises public ones.
  ///
  /// @param proxyChecks whether the proxy refuses addresses that are not public
  /// @throws ConnectorException with [#REFUSED] if the name may lead where the list does not allow
  void requireUnresolved(String host, int port, boolean proxyChecks) {
    String name = host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
    if (allowed.stream()
        .anyMatch(
            entry -> !entry.isWildcard() && entry.mayAllow(name, port) && entry.hasName(name)))
      return;
    if (!PLAIN_NAME.matcher(name).matches())
      throw refused(host, port, "a proxy may read it as an address, or as its own machine");
    if (proxyChecks) return;
    throw refused(
        host,
        port,
        "only the proxy can resolve it, so its address may not be public. List the name itself, or set %s if the proxy refuses other addresses"
            .formatted(OutgoingProxy.CHECKS_ADDRESSES_KEY));
  }

  private boolean opens(AllowedHost entry, String name, InetAddress address) {
    Reach reach = Reach.of(address);
    if (entry.network() != null) {
      // 0.0.0.0/0 is written without a thought of the machine itself.
      return entry.contains(address)
          && switch (reach) {
            case PUBLIC, PRIVATE -> true;
            case LOOPBACK -> entry.prefixBits() >= 8 && Reach.of(entry.network()) == reach;
            case LINK -> entry.prefixBits() >= 16 && Reach.of(entry.network()) == reach;
            case NONE -> false;
          };
    }
    return switch (reach) {
      case PUBLIC -> true;
      case PRIVATE -> !entry.isWildcard();
      case LOOPBACK -> !entry.isWildcard() && name.equals("localhost");
      case LINK, NONE -> false;
    };
  }

  private static ConnectorException unlisted(String host, int port) {
    return refused(host, port, "the list does not have it");
  }

  private static ConnectorException refused(String host, int port, String reason) {
    return new ConnectorException(
        REFUSED,
        "Expected to call a host that %s allows, but got '%s:%d': %s"
            .formatted(HttpSettings.ALLOWED_HOSTS_KEY, host, port, reason));
  }
}
