package io.skep.adapter.config.keys;

import static io.skep.adapter.config.value.ValueType.name;
import static io.skep.adapter.config.value.ValueType.texts;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.value.ValueType;
import io.skep.adapter.connector.setting.IdentitySettings;
import io.skep.adapter.connector.setting.IdentitySettings.Grant;
import java.util.List;

/// Keys that let the AI agent use the cloud identity of the gateway's pod.
final class PodIdentityKeys {
  private static final GrantKeys AWS =
      GrantKeys.of(
          IdentitySettings.AWS_KEYS, "AWS", "https://bedrock-runtime.eu-west-1.amazonaws.com");
  private static final GrantKeys AZURE =
      GrantKeys.of(IdentitySettings.AZURE_KEYS, "Azure", "https://example.openai.azure.com");
  private static final Key<String> AZURE_SCOPE =
      Key.of(
          IdentitySettings.AZURE_KEYS + ".scope",
          name(),
          "https://cognitiveservices.azure.com/.default",
          "OAuth scope of the tokens that the AI agent requests with the pod's Azure identity");

  static final List<Key<?>> ALL =
      List.of(AWS.tenants(), AWS.endpoints(), AZURE.tenants(), AZURE.endpoints(), AZURE_SCOPE);

  private PodIdentityKeys() {}

  private record GrantKeys(String prefix, Key<List<String>> tenants, Key<List<String>> endpoints) {
    static GrantKeys of(String prefix, String cloud, String example) {
      return new GrantKeys(
          prefix,
          Key.optional(
              prefix + ".tenants",
              texts(),
              "none",
              "Tenants whose AI agents may use the [pod's %s identity](../operate/pod-identity.md): tenant IDs, `<default>` without multi-tenancy, or `*` for all"
                  .formatted(cloud)),
          Key.optional(
              prefix + ".endpoints",
              urls(),
              "none",
              "The only base URLs that AI agents may call with the pod's %s identity, such as `%s`"
                  .formatted(cloud, example)));
    }

    Grant grant(Configuration configuration) {
      return new Grant(
          prefix, configuration.of(tenants, List.of()), configuration.of(endpoints, List.of()));
    }
  }

  private static ValueType<List<String>> urls() {
    ValueType<List<String>> texts = texts();
    return new ValueType<>(
        "list of URLs",
        "http or https URLs without a query or a wildcard, separated by commas",
        text -> texts.parser().apply(text).stream().map(OptionalConnectorKeys::baseUrl).toList(),
        texts.show());
  }

  static IdentitySettings settings(Configuration configuration) {
    return new IdentitySettings(
        AWS.grant(configuration), AZURE.grant(configuration), configuration.of(AZURE_SCOPE));
  }
}
