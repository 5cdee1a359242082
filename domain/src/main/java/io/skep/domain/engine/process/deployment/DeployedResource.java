package io.skep.domain.engine.process.deployment;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.expression.ProcessReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A version of a deployed file that is not a process. Stored and sent in the format of
/// [io.skep.domain.encoding.RecordForm].
///
/// @param version counts from 1 for each kind and ID within a tenant
/// @param key the key of the decision requirements, the form or the file
/// @param name the name of decision requirements; empty for other kinds
/// @param namespace the namespace of decision requirements; empty for other kinds
/// @param versionTag empty if it has none
/// @param deploymentKey the key of the deployment that created this version
/// @param decisions the decisions of decision requirements, in file order
/// @param duplicate whether the deployment found the file unchanged and created no new version
/// @param rules of decision requirements; `null` for other kinds, and if it has those of the
///   cluster's [UpgradeOrigin]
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
    boolean duplicate,
    @Nullable ModelRules rules) {
  static final RecordForm<DeployedResource> FORM = RecordForm.of(DeployedResource.class);

  private static final byte[] NOTHING = {};

  /// A copy without the file's content, for callers that need only the metadata. It has no rules,
  /// because gateways of earlier releases could not read them.
  public DeployedResource withoutContent() {
    return with(new Resource(resource.name(), NOTHING), duplicate, null);
  }

  /// The decision with an id, or `null` if there is none.
  public DeployedDecision decision(String decisionId) {
    for (DeployedDecision decision : decisions)
      if (decision.id().equals(decisionId)) return decision;
    return null;
  }

  DeployedResource asDuplicate() {
    return with(resource, true, rules);
  }

  DeployedResource sharedBy(ProcessReader reader) {
    return with(reader.share(resource), duplicate, rules);
  }

  private DeployedResource with(Resource resource, boolean duplicate, @Nullable ModelRules rules) {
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
        duplicate,
        rules);
  }
}
