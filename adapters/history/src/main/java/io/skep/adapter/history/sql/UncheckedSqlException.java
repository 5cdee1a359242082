package io.skep.adapter.history.sql;

import java.sql.SQLException;

/// Carries an [SQLException] out of a function that cannot throw it.
public final class UncheckedSqlException extends RuntimeException {
  private static final long serialVersionUID = 1;
  private final SQLException failure;

  public UncheckedSqlException(SQLException failure) {
    super(failure);
    this.failure = failure;
  }

  public SQLException failure() {
    return failure;
  }
}
