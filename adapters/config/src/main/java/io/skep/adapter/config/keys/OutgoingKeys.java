package io.skep.adapter.config.keys;

import static io.skep.adapter.config.value.ValueType.bool;
import static io.skep.adapter.config.value.ValueType.name;
import static io.skep.adapter.config.value.ValueType.path;
import static io.skep.adapter.config.value.ValueType.text;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.ConfigurationException;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.Role;
import io.skep.adapter.config.keys.access.AccessKeys;
import io.skep.adapter.config.keys.access.AuthenticationKeys;
import io.skep.adapter.config.outgoing.NoProxy;
import io.skep.adapter.config.outgoing.OutgoingSettings;
import io.skep.adapter.config.outgoing.OutgoingSettings.Proxies;
import io.skep.adapter.config.outgoing.ProxyUrl;
import io.skep.adapter.config.outgoing.Routes;
import io.skep.adapter.config.value.CredentialFiles;
import io.skep.adapter.config.value.ValueType;
import io.skep.port.out.OutgoingProxy;
import io.skep.port.out.OutgoingProxy.Server;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Keys for the proxy and the certificate authorities of outgoing calls, under `skep.outgoing`.
public final class OutgoingKeys {
  /// Parsed later, because the message about an invalid value would quote its password.
  static final Key<String> URL =
      Key.optional(
          OutgoingProxy.KEYS + ".url",
          new ValueType<>("URL", ProxyUrl.SYNTAX, String::strip, ProxyUrl::masked),
          "none",
          "Forward proxy for all outgoing HTTP and HTTPS calls. Traffic within the cluster never uses it");

  static final Key<Boolean> FROM_ENVIRONMENT =
      Key.of(
          OutgoingProxy.KEYS + ".fromEnvironment",
          bool(),
          "false",
          "Whether `HTTP_PROXY`, `HTTPS_PROXY` and `NO_PROXY` apply to all outgoing calls. Otherwise S3 uses `HTTP_PROXY` and `NO_PROXY`, unless `url` is set");
  static final Key<String> USER =
      Key.optional(
          OutgoingProxy.KEYS + ".user",
          name(),
          "the user in the proxy's address, if any",
          "Username for Basic authentication at the proxy");
  static final Key<String> PASSWORD =
      Key.optional(OutgoingProxy.KEYS + ".password", text(), "none", "Password of that user");
  static final Key<List<String>> NO_PROXY =
      Key.optional(
          OutgoingProxy.KEYS + ".noProxy",
          new ValueType<>(
              ValueType.texts().kind(),
              NoProxy.SYNTAX,
              text -> ValueType.texts().parser().apply(NoProxy.parse(text).toString()),
              ValueType.texts().show()),
          "none",
          "Hosts that are called directly, in addition to loopback and link-local addresses. A name includes its subdomains");
  static final Key<Boolean> CHECKS_ADDRESSES =
      Key.of(
          OutgoingProxy.CHECKS_ADDRESSES_KEY,
          bool(),
          "false",
          "Whether the proxy refuses addresses that are not public. Only then does a wildcard in `skep.connectors.http.allowedHosts` allow a name that Skep cannot resolve");
  static final Key<Path> CA_FILE =
      Key.optional(
          OutgoingProxy.CA_FILE_KEY,
          path(),
          "none",
          "PEM file with certificate authorities that outgoing calls trust in addition to the JVM's. Read at startup");

  public static final List<Key<?>> ALL =
      List.of(URL, FROM_ENVIRONMENT, USER, PASSWORD, NO_PROXY, CHECKS_ADDRESSES, CA_FILE);

  private OutgoingKeys() {}

  /// Reads the keys and the file of authorities.
  ///
  /// @param variables the environment of the process
  /// @throws ConfigurationException if an address, an exception or the file is invalid
  public static OutgoingSettings settings(
      Configuration configuration, Map<String, String> variables) {
    return new OutgoingSettings(proxies(configuration, variables), authorities(configuration));
  }

  /// Lines for the log at startup, which say which calls go which way.
  public static List<String> routes(Configuration configuration, Map<String, String> variables) {
    return Routes.describe(
        settings(configuration, variables),
        ConnectorKeys.ownProxies(configuration),
        variables,
        System.getProperties());
  }

  /// Whether connectors, traces, an identity provider or S3 are configured.
  public static boolean callsOtherHosts(Configuration configuration) {
    return configuration.of(ConnectorKeys.ENABLED)
        || configuration.of(TracingKeys.ENABLED)
        || configuration.isSet(AccessKeys.ISSUER)
        || "oidc".equals(configuration.of(AuthenticationKeys.METHOD))
        || (configuration.role() == Role.BROKER && "S3".equals(configuration.of(BackupKeys.STORE)));
  }

  private static @Nullable Proxies proxies(
      Configuration configuration, Map<String, String> variables) {
    String url = configuration.of(URL, "");
    if (url.isEmpty() && !configuration.of(FROM_ENVIRONMENT)) {
      for (Key<?> key : List.of(USER, PASSWORD, NO_PROXY)) {
        if (configuration.isSet(key)) throw needs(configuration, key, URL, FROM_ENVIRONMENT);
      }
      return null;
    }
    if (configuration.isSet(PASSWORD) && !configuration.isSet(USER))
      throw needs(configuration, PASSWORD, USER);
    Map<String, String> used = configuration.of(FROM_ENVIRONMENT) ? variables : Map.of();
    return new Proxies(
        server(configuration, used, "HTTP_PROXY"),
        server(configuration, used, "HTTPS_PROXY"),
        noProxy(configuration, used),
        configuration.of(CHECKS_ADDRESSES));
  }

  private static ConfigurationException needs(
      Configuration configuration, Key<?> key, Key<?>... oneOf) {
    return new ConfigurationException(
        "Set %s together with %s (%s), which has no effect alone"
            .formatted(
                String.join(" or ", List.of(oneOf).stream().map(Key::name).toList()),
                key.name(),
                configuration.source(key)));
  }

  private static @Nullable Server server(
      Configuration configuration, Map<String, String> variables, String variable) {
    String url = configuration.of(URL, "");
    String origin = "%s (%s)".formatted(URL.name(), configuration.source(URL));
    if (url.isEmpty()) {
      origin = spelling(variables, variable);
      url = variables.getOrDefault(origin, "");
      if (url.isBlank()) return null;
    }
    Server server;
    try {
      server = ProxyUrl.parse(url);
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException(
          "%s must be %s, but %s".formatted(origin, ProxyUrl.SYNTAX, e.getMessage()));
    }
    if (!configuration.isSet(USER)) return server;
    return new Server(
        server.host(), server.port(), configuration.of(USER), configuration.of(PASSWORD, ""));
  }

  private static NoProxy noProxy(Configuration configuration, Map<String, String> variables) {
    String variable = spelling(variables, "NO_PROXY");
    String own = String.join(",", configuration.of(NO_PROXY, List.of()));
    try {
      return NoProxy.parse(own + "," + variables.getOrDefault(variable, ""));
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException(
          "%s must be %s, but it has '%s'".formatted(variable, NoProxy.SYNTAX, e.getMessage()));
    }
  }

  /// The variable in lower case takes precedence, as in curl.
  private static String spelling(Map<String, String> variables, String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    return variables.getOrDefault(lower, "").isBlank() ? name : lower;
  }

  private static List<X509Certificate> authorities(Configuration configuration) {
    Path file = configuration.file(CA_FILE);
    if (file == null) return List.of();
    try {
      return CredentialFiles.chain(file);
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException(
          "%s (%s): %s".formatted(CA_FILE.name(), configuration.source(CA_FILE), e.getMessage()));
    }
  }

  /// Adds the file of authorities to a JDBC URL, because PostgreSQL's driver does not use the JVM's
  /// trust. A URL with authorities of its own, and the driver's default file, take precedence.
  static String withAuthorities(String postgresUrl, Configuration configuration) {
    Path file = configuration.file(CA_FILE);
    if (file == null
        || postgresUrl.matches(".*[?&](sslrootcert|sslfactory)=.*")
        || Files.exists(Path.of(System.getProperty("user.home"), ".postgresql", "root.crt")))
      return postgresUrl;
    return postgresUrl
        + (postgresUrl.contains("?") ? "&" : "?")
        + "sslrootcert="
        + URLEncoder.encode(file.toString(), UTF_8);
  }
}
