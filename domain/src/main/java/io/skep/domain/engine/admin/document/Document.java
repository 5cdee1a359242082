package io.skep.domain.engine.admin.document;

import io.skep.domain.cluster.Routing;
import java.util.List;

/// The entry of a document in the replicated state. Its bytes are files beside the log.
///
/// @param tenantIds of its uploader; empty if the uploader had all tenants
/// @param origins the files of a gateway's directory that it was imported from; mostly empty
public record Document(
    String id,
    Content content,
    DocumentMetadata metadata,
    List<String> tenantIds,
    List<Origin> origins) {

  /// The partition whose state has all documents, and whose replicas have their bytes. No change of
  /// a cluster removes it.
  public static final int PARTITION = Routing.DEPLOYMENT_PARTITION;

  /// A file that holds a document outside the cluster, as logic versions up to 3 keep them.
  ///
  /// @param fingerprint of the document's id, hash and metadata
  /// @param linkKey what links to that file are signed with, in hexadecimal digits; empty if there
  ///   are no links
  public record Origin(long fingerprint, String linkKey) {}

  /// Whether its time is over.
  ///
  /// @param nowMs epoch milliseconds
  public boolean hasExpired(long nowMs) {
    return metadata.expiresAtMs() <= nowMs;
  }

  /// Whether a caller shares a tenant with the uploader.
  ///
  /// @param callerTenantIds empty for all tenants
  public boolean isVisibleTo(List<String> callerTenantIds) {
    return callerTenantIds.isEmpty()
        || tenantIds.isEmpty()
        || callerTenantIds.stream().anyMatch(tenantIds::contains);
  }

  /// The same document, with the key of a process instance in its metadata.
  public Document ofInstance(long processInstanceKey) {
    var changed =
        new DocumentMetadata(
            metadata.contentType(),
            metadata.fileName(),
            metadata.expiresAtMs(),
            metadata.processDefinitionId(),
            processInstanceKey,
            metadata.properties());
    return new Document(id, content, changed, tenantIds, origins);
  }

  /// Whether it was imported from the file with this fingerprint.
  public boolean comesFrom(long fingerprint) {
    return origins.stream().anyMatch(origin -> origin.fingerprint() == fingerprint);
  }
}
