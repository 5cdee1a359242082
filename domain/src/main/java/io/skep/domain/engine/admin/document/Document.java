package io.skep.domain.engine.admin.document;

import io.skep.domain.cluster.Routing;
import java.util.List;

/// The entry of a document in the replicated state. Its bytes are stored in files outside the log.
///
/// @param tenantIds the uploader's tenants; empty if the uploader had access to all tenants
/// @param origins the files in a gateway's directory that it was imported from; usually empty
public record Document(
    String id,
    Content content,
    DocumentMetadata metadata,
    List<String> tenantIds,
    List<Origin> origins) {

  /// The partition whose state has all documents, and whose replicas have their bytes. Scaling
  /// never removes it.
  public static final int PARTITION = Routing.DEPLOYMENT_PARTITION;

  /// A file that holds a document outside the cluster, as logic versions up to 3 store documents.
  ///
  /// @param fingerprint a fingerprint of the document's ID, hash and metadata
  /// @param linkKey the key that signs links to the file, in hexadecimal digits; empty if there are
  ///   no links
  public record Origin(long fingerprint, String linkKey) {}

  /// Whether the document has expired.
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

  /// Returns a copy with the key of a process instance in its metadata.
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
