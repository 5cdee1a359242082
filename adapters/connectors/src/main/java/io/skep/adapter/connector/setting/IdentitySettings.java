package io.skep.adapter.connector.setting;

import io.skep.adapter.connector.core.InputException;
import io.skep.domain.engine.Tenants;
import java.util.List;

/// What the operator allows processes to do with the pod's identities.
///
/// @param azureScope the OAuth scope of Azure's tokens
public record IdentitySettings(Grant aws, Grant azure, String azureScope) {
  /// The common prefix of the keys for AWS, without a final dot.
  public static final String AWS_KEYS = "skep.connectors.aiAgent.awsIdentity";

  /// The common prefix of the keys for Azure, without a final dot.
  public static final String AZURE_KEYS = "skep.connectors.aiAgent.azureIdentity";

  /// The code of the error for a use that the operator has not allowed.
  public static final String REFUSED = "IDENTITY_NOT_ALLOWED";

  /// Who may use one identity, and where its credentials may be sent.
  ///
  /// @param keys the prefix of the keys that set it
  /// @param tenants their IDs, or `*` for all; empty for none
  /// @param endpoints base URLs without a final slash; empty for none
  public record Grant(String keys, List<String> tenants, List<String> endpoints) {
    /// Checks one use of the identity.
    ///
    /// @param endpoint a request's URL without the API's own path
    /// @throws InputException with [IdentitySettings#REFUSED] if it is not allowed
    public void require(String tenantId, String endpoint) {
      if (tenants.stream().noneMatch(id -> id.equals("*") || Tenants.same(id, tenantId)))
        throw refusal("tenant", tenantId);
      if (endpoints.stream().noneMatch(endpoint::equalsIgnoreCase))
        throw refusal("endpoint", endpoint);
    }

    private InputException refusal(String kind, String value) {
      return new InputException(
          REFUSED,
          ("The pod's identity is not allowed for the %s '%s'. Ask the operator to add it to"
                  + " %s.%ss, or authenticate with a key")
              .formatted(kind, value, keys, kind));
    }
  }
}
