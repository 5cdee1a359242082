package io.skep.adapter.history.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.StringJoiner;

/// A JDBC URL, split into its `currentSchema` parameter and the rest. The driver would send the
/// schema when it connects, which a connection pooler rejects, so each transaction sets it instead.
///
/// @param rest the URL without the parameter
/// @param schema a search path; empty for the server's default
record PostgresUrl(String rest, String schema) {
  private static final String SCHEMA = "currentSchema=";

  /// Splits a URL.
  ///
  /// @throws IllegalArgumentException if the schema has a malformed escape
  static PostgresUrl of(String url) {
    int query = url.indexOf('?');
    if (query < 0) return new PostgresUrl(url, "");
    var others = new StringJoiner("&", "?", "").setEmptyValue("");
    String schema = "";
    for (String parameter : url.substring(query + 1).split("&", -1)) {
      if (parameter.startsWith(SCHEMA))
        schema = URLDecoder.decode(parameter.substring(SCHEMA.length()), UTF_8);
      else if (!parameter.isEmpty()) others.add(parameter);
    }
    return new PostgresUrl(url.substring(0, query) + others, schema);
  }

  /// Whether the driver has a choice of servers.
  boolean hasSeveralHosts() {
    return address().matches("jdbc:postgresql://[^/]*,.*");
  }

  /// Whether its own `targetServerType` allows another server than the primary.
  boolean acceptsStandby() {
    return rest.matches(".*[?&]targetServerType=(?!primary|master).*");
  }

  /// The URL without its parameters, which may contain a password.
  String address() {
    int query = rest.indexOf('?');
    return query < 0 ? rest : rest.substring(0, query);
  }
}
