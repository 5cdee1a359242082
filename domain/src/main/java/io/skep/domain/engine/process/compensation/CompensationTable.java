package io.skep.domain.engine.process.compensation;

import io.skep.domain.engine.process.compensation.CompensationEvent.*;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.PartTable;
import io.skep.domain.engine.process.element.Place;

/// All completed activities of the partition that can be undone, by key. Only
/// [io.skep.domain.engine.State#apply] calls apply.
public final class CompensationTable {
  private final PartTable<Compensation> rows;

  public CompensationTable(ElementInstanceTable elements) {
    rows =
        new PartTable<>(
            PartKind.COMPENSATION, elements, (key, holder) -> new Compensation(key, holder, 0));
  }

  /// The compensation, or `null` if there is none.
  public Compensation get(long key) {
    return rows.get(key);
  }

  public void apply(CompensationEvent event) {
    switch (event) {
      case CompensationCreated(long key, Place place, int by) ->
          rows.begin(new Compensation(key, place, by));
      case CompensationTriggered(long key, Place place, int by) -> {
        rows.end(key);
        rows.begin(new Compensation(key, place, by));
      }
      case CompensationCompleted completed -> rows.end(completed.key());
      case CompensationDeleted deleted -> rows.end(deleted.key());
    }
  }
}
