package io.skep.domain.engine.operation.transfer.receipt;

import io.skep.domain.encoding.Numbered;
import io.skep.domain.engine.process.message.StartLockTable.Subject;

/// The start lock that an instance needs for a migration, as the instance's partition knows it.
public record LockReservation(Subject subject, long processInstanceKey, Status status) {

  /// What the home of the correlation key has answered.
  public enum Status implements Numbered {
    /// Nothing yet.
    REQUESTED(1),
    /// It holds the lock for the instance.
    GRANTED(2),
    /// Another instance holds the lock.
    REFUSED(3);

    private final int number;

    Status(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }
  }
}
