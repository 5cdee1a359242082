package io.skep.adapter.connector.job;

import io.skep.adapter.connector.core.InputException;
import io.skep.port.out.secret.SecretStore;
import java.util.List;
import java.util.Optional;

/// The secret store for a connector whose input is stored. It fails instead of returning a value.
///
/// @param store distinguishes a bare reference from a text that only looks like one
record NoSecrets(SecretStore store) implements SecretStore {
  static InputException refusal(String name) {
    return new InputException(why(name));
  }

  private static String why(String name) {
    return ("Expected an input without secrets, since this connector stores it, but it names the"
            + " secret '%s'. Name the secret in the task that needs its value")
        .formatted(name);
  }

  @Override
  public Optional<String> find(String tenantId, String name) {
    if (store.find(tenantId, name).isPresent()) throw refusal(name);
    return Optional.empty();
  }

  @Override
  public List<String> names(String tenantId) {
    return List.of();
  }

  /// To add the secret would not help.
  @Override
  public String whyMissing(String name) {
    return why(name);
  }
}
