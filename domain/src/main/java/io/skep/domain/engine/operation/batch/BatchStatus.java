package io.skep.domain.engine.operation.batch;

import io.skep.domain.encoding.Numbered;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;

/// The status of a batch operation.
public enum BatchStatus implements Numbered {
  ACTIVE(1),
  SUSPENDED(2),
  CANCELED(3),
  COMPLETED(4);

  private final int number;

  BatchStatus(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }

  /// Whether the batch has ended.
  public boolean isFinal() {
    return this == CANCELED || this == COMPLETED;
  }

  /// The audit entry for giving a batch operation this status.
  public Act auditEntry(long batchKey) {
    Verb verb = this == SUSPENDED ? Verb.SUSPEND : Verb.RESUME;
    return Act.on(Subject.BATCH, this == CANCELED ? Verb.CANCEL : verb, batchKey);
  }
}
