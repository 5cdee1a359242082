package io.skep.domain.engine.kernel.audit;

import io.skep.domain.encoding.Numbered;

/// The type of entity that an [Act] targets. Published clients accept exactly these values.
public enum Subject implements Numbered {
  PROCESS_INSTANCE(1),
  VARIABLE(2),
  INCIDENT(3),
  JOB(4),
  RESOURCE(5),
  DECISION(6),
  BATCH(7),
  USER_TASK(8),
  USER(9),
  CLIENT(10),
  GROUP(11),
  ROLE(12),
  TENANT(13),
  MAPPING_RULE(14),
  AUTHORIZATION(15);

  /// The bit set of all subjects.
  public static final int ALL = -1;

  private final int number;

  Subject(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }

  /// This subject's bit in the bit set that commands carry.
  public int bit() {
    return 1 << number;
  }

  public boolean isIn(int subjects) {
    return (subjects & bit()) != 0;
  }
}
