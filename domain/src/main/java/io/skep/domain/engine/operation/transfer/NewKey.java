package io.skep.domain.engine.operation.transfer;

import io.skep.domain.encoding.Numbered;

/// The key that an import assigned to an instance, job, user task or incident.
///
/// @param id its ID in the source system
public record NewKey(Kind kind, String id, long key) {
  /// The kinds of entities with source IDs. Each kind has its own namespace.
  public enum Kind implements Numbered {
    PROCESS_INSTANCE(1),
    ELEMENT_INSTANCE(2),
    JOB(3),
    USER_TASK(4),
    INCIDENT(5);

    private final int number;

    Kind(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }
  }
}
