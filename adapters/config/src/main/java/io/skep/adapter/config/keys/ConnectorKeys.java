package io.skep.adapter.config.keys;

import static io.skep.adapter.config.value.ValueType.bool;
import static io.skep.adapter.config.value.ValueType.choice;
import static io.skep.adapter.config.value.ValueType.duration;
import static io.skep.adapter.config.value.ValueType.name;
import static io.skep.adapter.config.value.ValueType.number;
import static io.skep.adapter.config.value.ValueType.size;
import static io.skep.adapter.config.value.ValueType.text;
import static io.skep.adapter.config.value.ValueType.texts;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.Lists;
import io.skep.adapter.config.value.ValueType;
import io.skep.adapter.connector.http.AllowedHost;
import io.skep.adapter.connector.http.HttpSettings;
import io.skep.adapter.connector.setting.ConnectorSettings;
import io.skep.adapter.connector.setting.WebhookSettings;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Keys for the connectors in a gateway, under `skep.connectors`.
public final class ConnectorKeys {
  private static final String PREFIX = "skep.connectors.";
  private static final List<String> TYPES =
      List.of(
          ConnectorSettings.REST,
          ConnectorSettings.SEND_MESSAGE,
          ConnectorSettings.WEBHOOK,
          ConnectorSettings.SLACK,
          ConnectorSettings.SLACK_WEBHOOK,
          ConnectorSettings.AI_AGENT_SUB_PROCESS,
          ConnectorSettings.AI_AGENT_TASK,
          ConnectorSettings.AI_AGENT_SUB_PROCESS_2,
          ConnectorSettings.AI_AGENT_TASK_2,
          ConnectorSettings.MCP_CLIENT_0,
          ConnectorSettings.MCP_CLIENT,
          ConnectorSettings.EMAIL,
          ConnectorSettings.SENDGRID,
          ConnectorSettings.GRAPHQL);

  public static final Key<Boolean> ENABLED =
      Key.of(
          PREFIX + "enabled",
          bool(),
          "false",
          "Whether this gateway runs the REST, send message and webhook connectors");
  static final Key<List<String>> DISABLED_TYPES =
      Key.optional(
          PREFIX + "disabledTypes",
          checked("types separated by commas, of " + String.join(", ", TYPES), ConnectorKeys::type),
          "none",
          "Connector types that this gateway leaves to another runtime, such as `io.camunda:http-json:1`");
  static final Key<Integer> MAX_CALLS =
      Key.of(
          PREFIX + "maxCalls",
          number(1, 1_000),
          "32",
          "Maximum number of jobs per connector that this gateway runs concurrently");
  static final Key<List<String>> ALLOWED_HOSTS =
      Key.optional(
          HttpSettings.ALLOWED_HOSTS_KEY,
          checked(
              "hosts separated by commas, such as shop.example.com, *.example.com, *, localhost:8000,"
                  + " 10.1.0.0/16 or [fd00::1]:443",
              ConnectorKeys::host),
          "none",
          "Hosts that connectors are allowed to call, including to fetch tokens and keys");
  static final Key<Integer> MAX_BODY =
      Key.of(
          HttpSettings.MAX_BODY_KEY,
          size(1 << 10, 64 << 20),
          "4MB",
          "Maximum size of a request or response body, except for streamed documents");
  static final Key<Duration> MAX_DURATION =
      Key.of(
          HttpSettings.MAX_DURATION_KEY,
          duration(Duration.ofSeconds(1)),
          "10m",
          "Maximum duration of a call including redirects, regardless of the timeouts in the model");
  private static final ProxyKeys HTTP_PROXY = ProxyKeys.of("http");
  private static final ProxyKeys HTTPS_PROXY = ProxyKeys.of("https");
  static final Key<List<String>> NON_PROXY_HOSTS =
      Key.optional(
              PREFIX + "http.nonProxyHosts",
              texts(),
              "none",
              "Hosts that are called without a proxy; `*` matches any characters")
          .alias("connector.http.non.proxy.hosts", "");

  static final Key<Integer> WEBHOOK_BODY =
      Key.of(
          WebhookSettings.MAX_BODY_KEY,
          size(1 << 10, 64 << 20),
          "4MB",
          "Maximum body size of a [webhook](../develop/webhooks.md) request. Larger requests are rejected with 413");
  static final Key<Integer> WEBHOOK_RATE =
      Key.of(
          WebhookSettings.MAX_RATE_KEY,
          number(1, 1_000_000),
          "1000",
          "Maximum number of requests per second that this gateway accepts for one webhook context. Further requests are rejected with 429");
  static final Key<Duration> MESSAGE_TTL =
      Key.of(
          "camunda.connector.inbound.message.ttl",
          duration(Duration.ZERO),
          "1h",
          "Time to live of a webhook's message if its element has no `messageTtl`");

  public static final List<Key<?>> ALL =
      Lists.concat(
          List.of(ENABLED, DISABLED_TYPES, MAX_CALLS, ALLOWED_HOSTS, MAX_BODY, MAX_DURATION),
          HTTP_PROXY.all(),
          HTTPS_PROXY.all(),
          List.of(NON_PROXY_HOSTS, WEBHOOK_BODY, WEBHOOK_RATE, MESSAGE_TTL),
          OptionalConnectorKeys.ALL,
          PodIdentityKeys.ALL);

  private ConnectorKeys() {}

  private record ProxyKeys(
      Key<String> host,
      Key<Integer> port,
      Key<String> scheme,
      Key<String> user,
      Key<String> password) {

    static ProxyKeys of(String scheme) {
      String prefix = PREFIX + scheme + ".proxy.";
      return new ProxyKeys(
          aliased(
              Key.optional(
                  prefix + "host",
                  name(),
                  "none",
                  "Host of the proxy for `" + scheme + ":` addresses")),
          aliased(Key.of(prefix + "port", number(1, 65_535), "3128", "Port of the proxy")),
          aliased(
              Key.of(
                  prefix + "scheme",
                  choice("http", "https"),
                  "http",
                  "Protocol used to connect to the proxy")),
          aliased(
              Key.optional(
                  prefix + "user",
                  name(),
                  "none",
                  "Username, if the proxy requires authentication")),
          aliased(Key.optional(prefix + "password", text(), "none", "Password of the proxy user")));
    }

    /// Also by the name of its variable in Camunda's runtime, such as CONNECTOR_HTTP_PROXY_HOST.
    private static <T> Key<T> aliased(Key<T> key) {
      return key.alias(key.name().replace(PREFIX, "connector."), "");
    }

    List<Key<?>> all() {
      return List.of(host, port, scheme, user, password);
    }

    HttpSettings.@Nullable Proxy proxy(Configuration configuration) {
      if (configuration.of(host) == null) return null;
      return new HttpSettings.Proxy(
          configuration.of(scheme),
          configuration.of(host),
          configuration.of(port),
          configuration.of(user, ""),
          configuration.of(password, ""));
    }
  }

  private static ValueType<List<String>> checked(String accepts, Consumer<String> check) {
    ValueType<List<String>> texts = texts();
    return new ValueType<>(
        texts.kind(),
        accepts,
        text -> {
          List<String> items = texts.parser().apply(text);
          items.forEach(check);
          return items;
        },
        texts.show());
  }

  /// The keys that name a proxy only for connectors, and are set.
  static List<String> ownProxies(Configuration configuration) {
    return Stream.of(HTTP_PROXY.host(), HTTPS_PROXY.host())
        .filter(configuration::isSet)
        .map(Key::name)
        .toList();
  }

  private static void type(String type) {
    if (!TYPES.contains(type)) throw new IllegalArgumentException();
  }

  private static void host(String host) {
    var _ = AllowedHost.parse(host);
  }

  /// `null` if connectors are off; none of their classes is loaded then.
  ///
  /// @param maxMessageBytes of the largest command
  public static @Nullable ConnectorSettings settings(
      Configuration configuration, int maxMessageBytes) {
    if (!configuration.of(ENABLED)) return null;
    return new ConnectorSettings(
        configuration.of(DISABLED_TYPES, List.of()),
        configuration.of(MAX_CALLS),
        maxMessageBytes,
        new HttpSettings(
            configuration.of(ALLOWED_HOSTS, List.of()).stream().map(AllowedHost::parse).toList(),
            configuration.of(MAX_BODY),
            configuration.of(MAX_DURATION),
            HTTP_PROXY.proxy(configuration),
            HTTPS_PROXY.proxy(configuration),
            configuration.of(NON_PROXY_HOSTS, List.of()).stream()
                // Java's own setting and Camunda's have bars between them.
                .flatMap(hosts -> List.of(hosts.split("\\|", -1)).stream())
                .map(String::strip)
                .toList()),
        new WebhookSettings(
            configuration.of(WEBHOOK_BODY),
            configuration.of(WEBHOOK_RATE),
            configuration.of(MESSAGE_TTL)),
        OptionalConnectorKeys.enabled(configuration),
        OptionalConnectorKeys.urls(configuration),
        PodIdentityKeys.settings(configuration));
  }
}
