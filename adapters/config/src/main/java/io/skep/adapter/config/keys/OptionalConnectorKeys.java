package io.skep.adapter.config.keys;

import static io.skep.adapter.config.value.ValueType.bool;
import static io.skep.adapter.config.value.ValueType.name;
import static java.util.stream.Collectors.toSet;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.Lists;
import io.skep.adapter.config.value.ValueType;
import io.skep.adapter.connector.setting.OptionalConnector;
import io.skep.adapter.connector.setting.ServiceUrls;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/// Keys that enable the optional connectors, and the URLs of the services that connectors call.
final class OptionalConnectorKeys {
  private static final List<Key<Boolean>> SWITCHES =
      List.of(
          enabled("email", "the email connector, which sends mail by SMTP"),
          enabled("sendgrid", "the SendGrid connector"),
          enabled("slack", "the Slack connector and the Slack webhook"),
          enabled("graphql", "the GraphQL connector"),
          enabled("aiAgent", "the AI agent connector"),
          enabled(
              "mcpClient", "the MCP client connector, which calls tools of remote MCP servers"));

  private static final Key<String> SENDGRID =
      url("sendgrid", "https://api.sendgrid.com", "SendGrid's API");
  private static final Key<String> SLACK = url("slack", "https://slack.com/api", "Slack's Web API");
  private static final Key<String> OPENAI =
      url("openai", "https://api.openai.com/v1", "the AI agent's provider `openai`");
  private static final Key<String> ANTHROPIC =
      url(
          "anthropic",
          "https://api.anthropic.com",
          "the AI agent's provider `anthropic`, if the model has no endpoint");
  private static final Key<String> GITHUB =
      url(
          "github",
          "https://api.github.com",
          "GitHub's API, for `createGithubAppInstallationToken`");

  private static final Key<String> GATEWAY =
      Key.of(
          ServiceUrls.GATEWAY_KEY,
          urlType(ValueType.text()),
          "",
          "URL at which other systems reach the REST port, such as `https://skep.example.com`."
              + " Required for the function `createLink`");

  static final List<Key<?>> ALL =
      Lists.concat(
          List.copyOf(SWITCHES), List.of(SENDGRID, SLACK, OPENAI, ANTHROPIC, GITHUB, GATEWAY));

  private OptionalConnectorKeys() {}

  private static Key<Boolean> enabled(String connector, String description) {
    return Key.of(
        "skep.connectors." + connector + ".enabled",
        bool(),
        "false",
        "Whether this gateway runs " + description + ". Requires `skep.connectors.enabled`");
  }

  private static Key<String> url(String service, String usual, String description) {
    return Key.of(
        "skep.connectors." + service + ".url",
        urlType(name()),
        usual,
        "Base URL of " + description);
  }

  private static ValueType<String> urlType(ValueType<String> text) {
    return new ValueType<>(
        text.kind(),
        "an http or https URL without a query",
        given -> baseUrl(text.parser().apply(given)),
        text.show());
  }

  static String baseUrl(String text) {
    if (text.isEmpty()) return text;
    URI uri = URI.create(text);
    if (!text.matches("(?i)https?://[^?#]+") || uri.getHost() == null || uri.getUserInfo() != null)
      throw new IllegalArgumentException();
    return text.replaceAll("/+$", "");
  }

  static Set<OptionalConnector> enabled(Configuration configuration) {
    Set<String> on = SWITCHES.stream().filter(configuration::of).map(Key::name).collect(toSet());
    return Arrays.stream(OptionalConnector.values())
        .filter(connector -> on.contains(connector.key()))
        .collect(toSet());
  }

  static ServiceUrls urls(Configuration configuration) {
    return new ServiceUrls(
        configuration.of(SENDGRID),
        configuration.of(SLACK),
        configuration.of(OPENAI),
        configuration.of(ANTHROPIC),
        configuration.of(GITHUB),
        configuration.of(GATEWAY));
  }
}
