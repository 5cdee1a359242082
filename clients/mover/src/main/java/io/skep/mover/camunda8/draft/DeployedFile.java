package io.skep.mover.camunda8.draft;

/// One version of a process, of a file of decisions, of a form or of another file.
///
/// @param key at the source; keys ascend in the order of deployment
/// @param name of the file
/// @param deployment the same for files that were deployed together; 0 if unknown
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record DeployedFile(
    Kind kind,
    long key,
    String tenantId,
    String id,
    int version,
    String name,
    byte[] content,
    long deployment) {

  public enum Kind {
    PROCESS,
    DECISIONS,
    FORM,
    OTHER
  }

  boolean isVersionOf(DeployedFile other) {
    return kind == other.kind && tenantId.equals(other.tenantId) && id.equals(other.id);
  }
}
