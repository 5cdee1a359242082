package io.skep.spring;

import io.skep.spring.client.ClientSettings;
import java.net.URI;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;

/// Reads `skep.client`. An application with Camunda's starter need not repeat its settings: where
/// ours are absent, those under `camunda.client` apply.
final class ClientProperties {
  private final Binder binder;

  ClientProperties(Binder binder) {
    this.binder = binder;
  }

  ClientSettings read() {
    String address = text("skep.client.address");
    boolean inherits = address == null;
    if (inherits) address = text("camunda.client.rest-address");
    String tenantId = text("skep.client.tenant-id");
    if (inherits && tenantId == null) tenantId = text("camunda.client.tenant-id");
    boolean hasOwnCredentials =
        text("skep.client.username") != null
            || text("skep.client.password") != null
            || text("skep.client.oauth.client-id") != null;
    boolean ours = hasOwnCredentials || !inherits;
    String basic = ours ? "skep.client." : "camunda.client.auth.";
    return new ClientSettings(
        URI.create(address == null ? "http://localhost:8080" : address),
        text(basic + "username"),
        text(basic + "password"),
        oauth(ours ? "skep.client.oauth." : "camunda.client.auth."),
        tenantId,
        binder.bind("skep.client.request-timeout", Duration.class).orElse(Duration.ofSeconds(10)));
  }

  private ClientSettings.@Nullable OAuth oauth(String prefix) {
    if (text(prefix + "client-id") == null && text(prefix + "client-secret") == null) return null;
    return new ClientSettings.OAuth(
        URI.create(required(prefix + "token-url")),
        required(prefix + "client-id"),
        required(prefix + "client-secret"),
        text(prefix + "audience"),
        text(prefix + "scope"));
  }

  private String required(String name) {
    String value = text(name);
    if (value != null) return value;
    throw new IllegalArgumentException(
        "Expected the property %s for OAuth, but it is not set".formatted(name));
  }

  private @Nullable String text(String name) {
    String value = binder.bind(name, String.class).orElse("");
    return value.isEmpty() ? null : value;
  }
}
