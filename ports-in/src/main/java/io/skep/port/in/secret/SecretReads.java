package io.skep.port.in.secret;

import io.skep.domain.access.Grants;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Lets clients list and resolve the secrets in this gateway's store, by references such as
/// `camunda.secrets.NAME`. Permissions apply to the whole reference.
public interface SecretReads {
  /// How many references one call may resolve.
  int MAX_REFERENCES = 20;

  /// The references that a caller has `READ` on, sorted. Fails with a
  /// [io.skep.port.out.secret.SecretStoreException] if the store cannot be read.
  ///
  /// @param tenantId one that the caller may use
  CompletionStage<List<String>> list(Grants grants, String tenantId);

  /// Resolves references. Returns one result for each distinct reference, in order. Never fails.
  ///
  /// @param isAnonymous whether the caller is unauthenticated
  /// @param tenantId one that the caller may use
  CompletionStage<List<Resolution>> resolve(
      Grants grants, boolean isAnonymous, String tenantId, List<String> references);

  /// The result for one reference.
  sealed interface Resolution {}

  /// A secret's value.
  record Resolved(String reference, String value) implements Resolution {
    @Override
    public String toString() {
      return "Resolved[%s]".formatted(reference);
    }
  }

  /// Why there is no value.
  record Unresolved(String reference, Code code, String message) implements Resolution {}

  /// The reasons, by their names in the API.
  enum Code {
    NOT_FOUND,
    ACCESS_DENIED,
    INVALID_REFERENCE,
    UNREADABLE
  }
}
