package io.skep.adapter.connector.agent;

import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.SecretText;
import io.skep.port.out.secret.SecretStore;
import io.skep.port.out.secret.SecretStoreException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Distinguishes a reference to a secret from a text that only looks like one, such as
/// `config/secrets.yaml`. A reference in an argument would be resolved if the tool joins the
/// argument with the same secret in one field. For one job.
final class SecretWords {
  private static final Pattern EXPLICIT =
      Pattern.compile("\\{\\{\\s*secrets\\.|camunda\\.secrets\\.");

  /// Another connector runtime may have a secret of such a name, and resolves it in any field.
  private static final Pattern USUAL_NAME = Pattern.compile("[A-Z][A-Z0-9_]*");

  private final SecretStore store;
  private final String tenantId;
  private @Nullable List<String> stored;

  SecretWords(SecretStore store, String tenantId) {
    this.store = store;
    this.tenantId = tenantId;
  }

  /// Whether a text refers to a secret.
  ///
  /// @throws ConnectorException if the secret store cannot be read
  boolean areIn(String text) {
    if (EXPLICIT.matcher(text).find()) return true;
    Set<String> names = SecretText.names(text);
    return names.stream().anyMatch(name -> USUAL_NAME.matcher(name).matches() || isStored(name));
  }

  private boolean isStored(String name) {
    try {
      if (stored == null) stored = store.names(tenantId);
    } catch (SecretStoreException e) {
      throw new ConnectorException(String.valueOf(e.getMessage()));
    }
    return stored.stream().anyMatch(name::equalsIgnoreCase);
  }
}
