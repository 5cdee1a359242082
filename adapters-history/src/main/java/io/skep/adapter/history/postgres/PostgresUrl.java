package io.skep.adapter.history.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.StringJoiner;

/// A JDBC URL with its `currentSchema` taken out. The driver would send that when it connects,
/// which a connection pooler refuses; so each transaction sets it.
///
/// @param rest the URL without it
/// @param schema a search path, empty for the server's own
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

  /// Without the parameters, which may have a password.
  String address() {
    int query = rest.indexOf('?');
    return query < 0 ? rest : rest.substring(0, query);
  }
}
