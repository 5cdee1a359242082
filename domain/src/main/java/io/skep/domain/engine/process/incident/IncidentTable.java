package io.skep.domain.engine.process.incident;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.PartTable;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.incident.IncidentEvent.*;

/// All unresolved incidents of the partition by key. Only [io.skep.domain.engine.State#apply] calls
/// apply.
public final class IncidentTable {
  private final PartTable<Incident> rows;

  public IncidentTable(ElementInstanceTable elements) {
    rows = new PartTable<>(PartKind.INCIDENT, elements, Incident::new);
  }

  /// The incident, or `null` if there is none.
  public Incident get(long key) {
    return rows.get(key);
  }

  public int size() {
    return rows.size();
  }

  public void apply(IncidentEvent event) {
    switch (event) {
      case IncidentCreated created -> rows.begin(new Incident(created));
      case IncidentMigrated _ -> {}
      case IncidentResolved resolved -> rows.end(resolved.key());
    }
  }

  /// Reads what format 5 wrote.
  ///
  /// @return its key
  public long loadFormat5(long jobKey, Place holder, Aggregate owner, StateReader in) {
    long key = in.readLong();
    IncidentType type = IncidentType.ALL[in.readByte()];
    var created = new IncidentCreated(key, type, in.readText(), holder.key(), jobKey, holder);
    rows.load(owner, new Incident(created));
    return key;
  }
}
