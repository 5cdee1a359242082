package io.skep.port.out.secret;

import java.util.List;
import java.util.Optional;

/// The values of the secrets that models name, as `{{secrets.NAME}}` or as `camunda.secrets.NAME`.
/// Any thread may call. A call may read a file, so an event loop must not.
///
/// A value belongs in the copy for a worker, or in a connector's request. It must reach no command,
/// log line or error message.
public interface SecretStore {
  /// The id of the one store, as the API tells it.
  String ID = "default";

  /// The store of a process that has none configured.
  SecretStore NONE =
      new SecretStore() {
        @Override
        public boolean isConfigured() {
          return false;
        }

        @Override
        public Optional<String> find(String tenantId, String name) {
          return Optional.empty();
        }

        @Override
        public List<String> names(String tenantId) {
          return List.of();
        }
      };

  /// Whether there is a store. If not, no secret is found.
  default boolean isConfigured() {
    return true;
  }

  /// The value of a secret, which may be the empty text.
  ///
  /// @param tenantId the tenant of the model that names the secret
  /// @param name any text; one that cannot be the name of a secret finds nothing
  /// @return nothing if the tenant has no such secret
  /// @throws SecretStoreException if the store or this secret cannot be read
  Optional<String> find(String tenantId, String name);

  /// The value if it is at hand in memory. Reads nothing, so an event loop may call this.
  default Optional<String> cached(String tenantId, String name) {
    return Optional.empty();
  }

  /// The names of a tenant's secrets, sorted.
  ///
  /// @throws SecretStoreException if the store cannot be read
  List<String> names(String tenantId);

  /// Why [#find] found nothing, and what to do about it: a sentence for an incident or an error.
  default String whyMissing(String name) {
    return isConfigured()
        ? "Expected a secret '%s', but the store has none of that name".formatted(name)
        : ("Expected a secret '%s', but no secret store is configured. Set"
                + " camunda.secrets.stores.file.default.path to a directory with a file for each"
                + " secret, or camunda.connector.secret-provider.environment.enabled to true")
            .formatted(name);
  }
}
