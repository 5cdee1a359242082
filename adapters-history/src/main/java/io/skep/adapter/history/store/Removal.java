package io.skep.adapter.history.store;

import io.skep.domain.encoding.Numbered;
import io.skep.domain.engine.admin.history.Expiry;
import java.util.List;

/// A deletion that is done in the local files and pending in PostgreSQL.
///
/// @param what a key or a time, as the kind says
public record Removal(Kind kind, long what) {

  /// What can be deleted, in the order in which it is deleted elsewhere.
  public enum Kind implements Numbered {
    /// All that had ended by a time, in epoch milliseconds. It comes first: what has ended since
    /// may have ended at the same time, and must not get there before.
    ENDED_BY(1),
    /// A process instance, by its key.
    PROCESS_INSTANCE(2),
    /// A decision instance, by the number of its row.
    DECISION_INSTANCE(3);

    private final int number;

    Kind(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }
  }

  /// The keys or times of one kind.
  public static Long[] of(Kind kind, List<Removal> removals) {
    return removals.stream()
        .filter(removal -> removal.kind == kind)
        .map(Removal::what)
        .toArray(Long[]::new);
  }

  /// One that comes from the log.
  static Removal of(Expiry.Erased erased) {
    return new Removal(Numbered.of(erased.kind(), Kind.values()), erased.what());
  }

  /// For the log, once it is done.
  public Expiry.Erased erased() {
    return new Expiry.Erased(kind.number(), what);
  }
}
