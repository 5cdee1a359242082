package io.skep.adapter.history.store;

import io.skep.domain.encoding.Numbered;
import io.skep.domain.engine.admin.history.Expiry;
import java.util.List;

/// A deletion that is done in the local files and pending in PostgreSQL.
///
/// @param what a key or a time, as the kind says
public record Removal(Kind kind, long what) {

  /// The kinds of deletion, in the order in which they are applied to PostgreSQL. The numbers from
  /// 4 on belong to [ArchiveLedger.EntryKind].
  public enum Kind implements Numbered {
    /// A purge of everything that had ended by a time, in epoch milliseconds. It comes first: later
    /// instances may have the same end time, and must not be archived before it is applied.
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

  /// Converts a removal from its form in the log.
  public static Removal of(Expiry.Erased erased) {
    return new Removal(Numbered.of(erased.kind(), Kind.values()), erased.what());
  }

  /// Converts this to its form in the log, which records that it is done.
  public Expiry.Erased erased() {
    return new Expiry.Erased(kind.number(), what);
  }
}
