package io.skep.port.out.secret;

import java.util.List;
import java.util.Optional;

/// Supplies the values of the secrets that models refer to as `{{secrets.NAME}}` or
/// `camunda.secrets.NAME`. Thread-safe. A call may read a file, so do not call it on an event loop.
///
/// A value may go only into a worker's copy of a job, or into a connector's request. It must not
/// reach a command, a log line or an error message.
public interface SecretStore {
  /// The ID under which the API reports the only store.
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

  /// Returns the value if it is cached. Does no I/O, so an event loop may call this.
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
