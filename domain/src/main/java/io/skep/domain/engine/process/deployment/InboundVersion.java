package io.skep.domain.engine.process.deployment;

import io.skep.domain.engine.process.element.model.ConnectorElement;
import java.util.List;

/// A version of a process that has inbound connectors, as gateways get it.
///
/// @param key the process definition key
/// @param deploymentKey 0 if it is not known
/// @param isLatest whether it is the default version of its process
/// @param elements the inbound ones, in document order, each with the version's effective rules
/// @param claims one for each context that the elements name
public record InboundVersion(
    long key,
    long deploymentKey,
    String tenantId,
    String bpmnProcessId,
    int version,
    boolean isLatest,
    List<ConnectorElement> elements,
    List<Claim> claims) {

  /// A process's claim to a webhook context. If several processes claim it, the earliest claim
  /// wins.
  ///
  /// @param sinceKey the key of the first version that used the context, which may have been
  ///   deleted
  public record Claim(String context, long sinceKey) {}
}
