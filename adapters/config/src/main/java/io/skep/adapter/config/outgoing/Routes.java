package io.skep.adapter.config.outgoing;

import io.skep.adapter.config.outgoing.OutgoingSettings.Proxies;
import io.skep.port.out.OutgoingProxy;
import io.skep.port.out.OutgoingProxy.Server;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Describes which calls go which way.
public final class Routes {
  private Routes() {}

  /// Lines for the log, without credentials; none if nothing names a proxy or an authority.
  ///
  /// @param connectorKeys the keys that name a proxy only for connectors, and are set
  /// @param variables the environment of the process
  /// @param properties the JVM's system properties
  public static List<String> describe(
      OutgoingSettings settings,
      List<String> connectorKeys,
      Map<String, String> variables,
      Map<?, ?> properties) {
    var lines = new ArrayList<String>();
    Proxies proxies = settings.proxies();
    if (proxies != null) {
      lines.add(
          "Calls to identity providers, S3 and trace receivers, and those of connectors and exporters: http: %s, https: %s. Direct: the cluster, PostgreSQL, SMTP, loopback%s"
              .formatted(
                  way(proxies.http()),
                  way(proxies.https()),
                  proxies.noProxy().toString().isEmpty() ? "" : ", and " + proxies.noProxy()));
      if (!connectorKeys.isEmpty())
        lines.add("For connectors, %s takes precedence".formatted(names(connectorKeys)));
    } else {
      List<String> flags =
          Stream.of("http.proxyHost", "https.proxyHost")
              .filter(properties::containsKey)
              .map(name -> "-D" + name)
              .toList();
      List<String> plain = setAmong(variables, "HTTP_PROXY", "http_proxy");
      List<String> secure = setAmong(variables, "HTTPS_PROXY", "https_proxy");
      if (!flags.isEmpty() || !plain.isEmpty() || !secure.isEmpty() || !connectorKeys.isEmpty()) {
        lines.add(
            "Calls to S3: %s. To identity providers and trace receivers: %s. Of connectors: %s. For one proxy for all, set %s.url, or %<s.fromEnvironment=true"
                .formatted(
                    way(settingsOfS3(flags, plain)),
                    way(flags),
                    way(connectorKeys),
                    OutgoingProxy.KEYS));
      }
    }
    if (!settings.authorities().isEmpty()) {
      lines.add(
          "Outgoing calls also trust the certificates in %s (%d)"
              .formatted(OutgoingProxy.CA_FILE_KEY, settings.authorities().size()));
    }
    return lines;
  }

  private static List<String> setAmong(Map<String, String> variables, String... names) {
    return Stream.of(names).filter(name -> !variables.getOrDefault(name, "").isBlank()).toList();
  }

  /// The AWS SDK reads only the settings for `http:`, whatever the endpoint's scheme. Without them,
  /// the JVM applies `-Dhttps.proxyHost`. Neither reads `HTTPS_PROXY`.
  private static List<String> settingsOfS3(List<String> flags, List<String> plainVariables) {
    if (flags.contains("-Dhttp.proxyHost")) return List.of("-Dhttp.proxyHost");
    return plainVariables.isEmpty() ? flags : plainVariables;
  }

  private static String way(@Nullable Server server) {
    if (server == null) return "direct";
    return "through " + server + (server.user().isEmpty() ? "" : " with credentials");
  }

  private static String way(List<String> settings) {
    return settings.isEmpty() ? "direct" : "through the proxy in " + names(settings);
  }

  private static String names(List<String> settings) {
    return String.join(" or ", settings);
  }
}
