package io.skep.domain.engine.kernel.audit;

import io.skep.domain.encoding.Numbered;

/// The operation of an [Act]. Published clients accept exactly these values, so any other operation
/// is [#UNKNOWN].
public enum Verb implements Numbered {
  CREATE(1),
  UPDATE(2),
  DELETE(3),
  ASSIGN(4),
  UNASSIGN(5),
  COMPLETE(6),
  CANCEL(7),
  MODIFY(8),
  MIGRATE(9),
  RESOLVE(10),
  SUSPEND(11),
  RESUME(12),
  EVALUATE(13),
  UNKNOWN(14);

  private final int number;

  Verb(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }
}
