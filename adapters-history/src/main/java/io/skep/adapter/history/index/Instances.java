package io.skep.adapter.history.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Places;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.domain.engine.element.ElementEvent;
import io.skep.domain.engine.element.Flow;
import io.skep.domain.engine.element.InstanceDetails;
import io.skep.domain.engine.element.Place;
import io.skep.domain.json.JsonArray;
import io.skep.domain.search.Entity;

/// Process instances, and the element instances in them.
final class Instances {
  private static final int ACTIVE = Choice.of(Entity.PROCESS_INSTANCE, "state", "ACTIVE");

  private static final int COMPLETED = Choice.of(Entity.PROCESS_INSTANCE, "state", "COMPLETED");
  private static final int TERMINATED = Choice.of(Entity.PROCESS_INSTANCE, "state", "TERMINATED");
  private static final int SUSPENDED = Choice.of(Entity.PROCESS_INSTANCE, "state", "SUSPENDED");
  private static final Columns PROCESS = new Columns(Entity.PROCESS_INSTANCE);
  private static final Columns ELEMENT = new Columns(Entity.ELEMENT_INSTANCE);
  private static final int PARENT_INSTANCE = column("parentProcessInstanceKey");
  private static final int PARENT_ELEMENT = column("parentElementInstanceKey");
  private static final int ROOT = column("rootProcessInstanceKey");
  private static final int TAGS = column("tags");
  private static final int BUSINESS_ID = column("businessId");
  private static final int INSTANCE =
      Table.of(Entity.ELEMENT_INSTANCE).column("processInstanceKey");
  private static final int SCOPE =
      Table.of(Entity.ELEMENT_INSTANCE).column("elementInstanceScopeKey");

  private static final int FLOWS = column(Table.FLOWS);

  private final Batch batch;
  private final Places places;
  private final Stored stored;

  /// Whether some of what was there before is still missing.
  boolean isSurveying;

  /// Columns that both have, in different places.
  private record Columns(int place, int start, int end, int state) {
    Columns(Entity entity) {
      this(
          Table.of(entity).column(Table.PLACE),
          Table.of(entity).column("startDate"),
          Table.of(entity).column("endDate"),
          Table.of(entity).column("state"));
    }
  }

  Instances(Batch batch, Places places, Stored stored) {
    this.batch = batch;
    this.places = places;
    this.stored = stored;
  }

  private static int column(String name) {
    return Table.of(Entity.PROCESS_INSTANCE).column(name);
  }

  void apply(ElementEvent event, long timeMs) {
    switch (event) {
      case ElementEvent.ElementActivating(Place place, _) -> begin(place, timeMs);
      case ElementEvent.ElementCompleted(Place place) -> end(place, COMPLETED, timeMs);
      case ElementEvent.ElementTerminated(Place place) -> end(place, TERMINATED, timeMs);
      case ElementEvent.ElementMigrated migrated -> move(migrated.place());
      case ElementEvent.InstanceSuspended(Place place) -> become(place, SUSPENDED);
      case ElementEvent.InstanceResumed(Place place) -> become(place, ACTIVE);
      case ElementEvent.ProcessCalled(long callerKey, long calledKey, _) ->
          called(callerKey, calledKey);
      case ElementEvent.DetailsGiven(long key, InstanceDetails details) -> describe(key, details);
      case ElementEvent.FlowTaken(_, Place place, Flow flow, _) -> take(flow, place);
      default -> {}
    }
  }

  private void begin(Place place, long timeMs) {
    if (place.scopeKey() == 0) {
      start(batch.begin(Entity.PROCESS_INSTANCE, place.key()), PROCESS, place, timeMs);
      return;
    }
    Row row = batch.begin(Entity.ELEMENT_INSTANCE, place.key());
    start(row, ELEMENT, place, timeMs);
    row.set(INSTANCE, place.processInstanceKey()).set(SCOPE, place.scopeKey());
  }

  private void start(Row row, Columns columns, Place place, long timeMs) {
    row.set(columns.place, places.of(place)).set(columns.start, timeMs).set(columns.state, ACTIVE);
  }

  private void end(Place place, int state, long timeMs) {
    boolean isProcess = place.scopeKey() == 0;
    Columns columns = isProcess ? PROCESS : ELEMENT;
    Entity entity = isProcess ? Entity.PROCESS_INSTANCE : Entity.ELEMENT_INSTANCE;
    // It may end before the survey has come to it.
    if (isSurveying && stored.number(entity, place.key(), columns.place) == 0) begin(place, timeMs);
    batch.change(entity, place.key()).set(columns.end, timeMs).set(columns.state, state);
    if (isProcess) batch.countEnd();
  }

  private void become(Place instance, int state) {
    batch.change(Entity.PROCESS_INSTANCE, instance.key()).set(PROCESS.state, state);
  }

  private void move(Place place) {
    boolean isProcess = place.scopeKey() == 0;
    Columns columns = isProcess ? PROCESS : ELEMENT;
    Entity entity = isProcess ? Entity.PROCESS_INSTANCE : Entity.ELEMENT_INSTANCE;
    batch.change(entity, place.key()).set(columns.place, places.of(place));
  }

  private void describe(long key, InstanceDetails details) {
    Row row = batch.change(Entity.PROCESS_INSTANCE, key);
    if (!details.tags().isEmpty())
      row.set(TAGS, new String(JsonArray.ofTexts(details.tags()), UTF_8));
    if (!details.businessId().isEmpty()) row.set(BUSINESS_ID, details.businessId());
  }

  private void called(long callerKey, long calledKey) {
    long parentKey = stored.number(Entity.ELEMENT_INSTANCE, callerKey, INSTANCE);
    if (parentKey == 0) return;
    long rootKey = stored.number(Entity.PROCESS_INSTANCE, parentKey, ROOT);
    batch
        .change(Entity.PROCESS_INSTANCE, calledKey)
        .set(PARENT_INSTANCE, parentKey)
        .set(PARENT_ELEMENT, callerKey)
        .set(ROOT, rootKey == 0 ? parentKey : rootKey);
  }

  /// A flow counts once however often it is taken.
  private void take(Flow flow, Place place) {
    long instanceKey = place.processInstanceKey();
    String number = Long.toString(places.of(place.definition(), flow));
    String known = stored.text(Entity.PROCESS_INSTANCE, instanceKey, FLOWS);
    String flows = known == null ? number : has(known, number) ? known : known + ',' + number;
    // Also if it has them all: the next flow finds them here.
    batch.change(Entity.PROCESS_INSTANCE, instanceKey).set(FLOWS, flows);
  }

  private static boolean has(String flows, String number) {
    for (int at = flows.indexOf(number); at >= 0; at = flows.indexOf(number, at + 1)) {
      int end = at + number.length();
      if ((at == 0 || flows.charAt(at - 1) == ',')
          && (end == flows.length() || flows.charAt(end) == ',')) return true;
    }
    return false;
  }
}
