package io.skep.adapter.history.index;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.ElementDictionary;
import io.skep.adapter.history.store.Row;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.instance.InstanceEvent.InstanceRestarted;
import io.skep.domain.engine.process.usertask.TaskSummary;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.value.ElementInstanceState;
import io.skep.domain.view.value.ProcessInstanceState;
import java.util.ArrayList;
import java.util.List;

/// Indexes process instances and their element instances.
final class Instances {
  private final Batch batch;
  private final ElementDictionary places;
  private final StoredItems stored;

  /// The calls that turns made during a survey, in order. Their callers may not have had rows yet.
  private final List<ElementEvent.ProcessCalled> earlyCalls = new ArrayList<>();

  Instances(Batch batch, ElementDictionary places, StoredItems stored) {
    this.batch = batch;
    this.places = places;
    this.stored = stored;
  }

  void apply(ElementEvent event, long timeMs) {
    switch (event) {
      case ElementEvent.ElementActivating(Place place, _, long atMs) ->
          begin(place, atMs == 0 ? timeMs : atMs);
      case ElementEvent.ElementCompleted(Place place) -> end(place, true, timeMs);
      case ElementEvent.ElementTerminated(Place place) -> end(place, false, timeMs);
      case ElementEvent.ElementMigrated migrated -> move(migrated.place());
      case ElementEvent.InstanceSuspended(Place place) ->
          become(place, ProcessInstanceState.SUSPENDED)
              .setTime(ProcessInstanceFields.SUSPENDED_DATE, timeMs);
      case ElementEvent.SourceNamed(long key, String source, String id) ->
          batch
              .change(Entity.PROCESS_INSTANCE, key)
              .set(ProcessInstanceFields.IMPORT_SOURCE, source)
              .set(ProcessInstanceFields.IMPORT_ID, id.isEmpty() ? null : id);
      case ElementEvent.TaskSummarized(long key, TaskSummary(var text, var error, var variables)) ->
          batch
              .change(Entity.ELEMENT_INSTANCE, key)
              .set(ElementInstanceFields.TASK_SUMMARY, text.isEmpty() ? null : text)
              .set(ElementInstanceFields.TASK_SUMMARY_ERROR, error.isEmpty() ? null : error)
              .set(ElementInstanceFields.TASK_SUMMARY_VARIABLES, variables);
      case ElementEvent.TaskPostponed(Place place, var postponements) ->
          batch
              .change(Entity.ELEMENT_INSTANCE, place.key())
              .set(
                  ElementInstanceFields.TASK_POSTPONEMENTS,
                  postponements.isEmpty() ? null : postponements.toString());
      case ElementEvent.InstanceResumed(Place place) ->
          become(place, ProcessInstanceState.ACTIVE).clear(ProcessInstanceFields.SUSPENDED_DATE);
      case ElementEvent.ProcessCalled call -> {
        called(call.key(), call.calledKey());
        if (stored.isSurveying && timeMs != Row.UNKNOWN_TIME) earlyCalls.add(call);
      }
      case ElementEvent.DetailsGiven(long key, InstanceDetails details) -> describe(key, details);
      case ElementEvent.TraceGiven(long key, var trace) -> {
        if (trace.context().isSampled())
          batch
              .change(Entity.PROCESS_INSTANCE, key)
              .set(ProcessInstanceFields.TRACE_ID, trace.context().traceId());
      }
      case ElementEvent.FlowTaken(_, Place place, Flow flow, _) -> take(flow, place);
      case ElementEvent.ElementActivated _,
          ElementEvent.ElementCompleting _,
          ElementEvent.ElementTerminating _,
          ElementEvent.EventTriggered _,
          ElementEvent.Escalated _,
          ElementEvent.Internal _ -> {}
    }
  }

  void apply(InstanceRestarted event) {
    if (event.startEventId().isEmpty()) return;
    batch
        .change(Entity.PROCESS_INSTANCE, event.key())
        .set(ProcessInstanceFields.RESTART_EVENT_ID, event.startEventId());
  }

  private void begin(Place place, long timeMs) {
    if (place.scopeKey() == 0) {
      batch
          .begin(Entity.PROCESS_INSTANCE, place.key())
          .setPlace(places.of(place))
          .setTime(ProcessInstanceFields.START_DATE, timeMs)
          .set(ProcessInstanceFields.STATE, ProcessInstanceState.ACTIVE);
      return;
    }
    batch
        .begin(Entity.ELEMENT_INSTANCE, place.key())
        .setPlace(places.of(place))
        .setTime(ElementInstanceFields.START_DATE, timeMs)
        .set(ElementInstanceFields.STATE, ElementInstanceState.ACTIVE)
        .set(ElementInstanceFields.PROCESS_INSTANCE_KEY, place.processInstanceKey())
        .set(ElementInstanceFields.ELEMENT_INSTANCE_SCOPE_KEY, place.scopeKey());
  }

  private void end(Place place, boolean isCompleted, long timeMs) {
    if (stored.isUnsurveyed(entityAt(place), place.key())) begin(place, Row.UNKNOWN_TIME);
    Row row = batch.change(entityAt(place), place.key());
    if (place.scopeKey() == 0) {
      row.set(ProcessInstanceFields.END_DATE, timeMs)
          .set(
              ProcessInstanceFields.STATE,
              isCompleted ? ProcessInstanceState.COMPLETED : ProcessInstanceState.TERMINATED);

    } else {
      row.set(ElementInstanceFields.END_DATE, timeMs)
          .set(
              ElementInstanceFields.STATE,
              isCompleted ? ElementInstanceState.COMPLETED : ElementInstanceState.TERMINATED);
    }
  }

  private static Entity entityAt(Place place) {
    return place.scopeKey() == 0 ? Entity.PROCESS_INSTANCE : Entity.ELEMENT_INSTANCE;
  }

  private Row become(Place instance, ProcessInstanceState state) {
    return batch
        .change(Entity.PROCESS_INSTANCE, instance.key())
        .set(ProcessInstanceFields.STATE, state);
  }

  private void move(Place place) {
    batch.change(entityAt(place), place.key()).setPlace(places.of(place));
  }

  private void describe(long key, InstanceDetails details) {
    Row row = batch.change(Entity.PROCESS_INSTANCE, key);
    if (!details.tags().isEmpty()) row.set(ProcessInstanceFields.TAGS, details.tags());
    if (!details.businessId().isEmpty())
      row.set(ProcessInstanceFields.BUSINESS_ID, details.businessId());
    if (details.assignedAfterKey() != 0)
      row.set(ProcessInstanceFields.BUSINESS_ID_AFTER_KEY, details.assignedAfterKey());
  }

  /// See [Indexer#surveyEnded].
  void linkEarlyCalls() {
    for (ElementEvent.ProcessCalled call : earlyCalls) called(call.key(), call.calledKey());
    earlyCalls.clear();
  }

  private void called(long callerKey, long calledKey) {
    long parentKey =
        stored.number(
            Entity.ELEMENT_INSTANCE, callerKey, ElementInstanceFields.PROCESS_INSTANCE_KEY);
    if (parentKey == 0) return;
    long rootKey =
        stored.number(
            Entity.PROCESS_INSTANCE, parentKey, ProcessInstanceFields.ROOT_PROCESS_INSTANCE_KEY);
    batch
        .change(Entity.PROCESS_INSTANCE, calledKey)
        .set(ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY, parentKey)
        .set(ProcessInstanceFields.PARENT_ELEMENT_INSTANCE_KEY, callerKey)
        .set(ProcessInstanceFields.ROOT_PROCESS_INSTANCE_KEY, rootKey == 0 ? parentKey : rootKey);
  }

  /// A flow counts once however often it is taken.
  private void take(Flow flow, Place place) {
    long instanceKey = place.processInstanceKey();
    String number = Long.toString(places.of(place.definition(), flow));
    String known = stored.flows(instanceKey);
    String flows = known == null ? number : has(known, number) ? known : known + ',' + number;
    // Set even if unchanged, so that the next flow finds the list in the batch.
    batch.change(Entity.PROCESS_INSTANCE, instanceKey).set(StoredItems.FLOWS, flows);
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
