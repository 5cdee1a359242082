package io.skep.domain.engine.process.deployment;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.expression.ProcessReader;
import java.util.List;

/// A version of a deployed file that is no process. Stored and sent by the rule of
/// [io.skep.domain.encoding.RecordForm].
///
/// @param version counts from 1 for each kind and id of a tenant
/// @param key the key of the decision requirements, the form or the file
/// @param name of decision requirements, else empty
/// @param namespace of decision requirements, else empty
/// @param versionTag empty if it has none
/// @param deploymentKey of the deployment that made this version
/// @param decisions of decision requirements, in the order of the file
/// @param duplicate whether the deployment found it unchanged, so that no new version was made
public record DeployedResource(
    ResourceKind kind,
    String id,
    int version,
    long key,
    String name,
    String namespace,
    String versionTag,
    Resource resource,
    String tenantId,
    long deploymentKey,
    List<DeployedDecision> decisions,
    boolean duplicate) {
  static final RecordForm<DeployedResource> FORM = RecordForm.of(DeployedResource.class);

  private static final byte[] NOTHING = {};

  /// Without the file's content, for those who only want to know of it.
  public DeployedResource withoutContent() {
    return with(new Resource(resource.name(), NOTHING), duplicate);
  }

  /// The decision with an id, or `null` if there is none.
  public DeployedDecision decision(String decisionId) {
    for (DeployedDecision decision : decisions)
      if (decision.id().equals(decisionId)) return decision;
    return null;
  }

  DeployedResource asDuplicate() {
    return with(resource, true);
  }

  DeployedResource sharedBy(ProcessReader reader) {
    return with(reader.share(resource), duplicate);
  }

  private DeployedResource with(Resource resource, boolean duplicate) {
    return new DeployedResource(
        kind,
        id,
        version,
        key,
        name,
        namespace,
        versionTag,
        resource,
        tenantId,
        deploymentKey,
        decisions,
        duplicate);
  }
}
