package io.skep.adapter.export;

import io.skep.domain.engine.admin.record.RecordContext;
import io.skep.domain.engine.kernel.trace.InstanceTrace;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.model.ElementType;
import java.util.ArrayList;
import java.util.List;

/// Writes the fields of a record that describe its process instance, such as parents and tags. A
/// missing field counts as empty.
final class InstanceRecordMapper {
  private InstanceRecordMapper() {}

  /// Writes the key of the root process instance, and the trace ID if the trace is sampled.
  ///
  /// @param context `null` if nothing is known
  static void root(RecordContext context, JsonLine to) {
    if (context == null) return;
    to.number("rootProcessInstanceKey", context.rootProcessInstanceKey());
    InstanceTrace trace = context.trace();
    if (trace != null && trace.context().isSampled()) to.text("traceId", trace.context().traceId());
  }

  /// Writes the tags and the business ID of the process instance.
  @SuppressWarnings("ReferenceEquality") // NONE is one shared object.
  static void details(RecordContext context, JsonLine to) {
    if (context == null || context.details() == InstanceDetails.NONE) return;
    to.texts("tags", context.details().tags()).text("businessId", context.details().businessId());
  }

  /// Writes these details for a job or task, which has the business ID only if the instance had it
  /// before the job or task was created.
  @SuppressWarnings("ReferenceEquality") // NONE is one shared object.
  static void details(RecordContext context, long key, JsonLine to) {
    if (context == null || context.details() == InstanceDetails.NONE) return;
    to.texts("tags", context.details().tags())
        .text("businessId", context.details().businessIdOf(key));
  }

  /// Writes a business ID, unless it is empty.
  static JsonLine businessId(String businessId, JsonLine to) {
    return businessId.isEmpty() ? to : to.text("businessId", businessId);
  }

  /// Writes the keys of the calling process instance and call activity, if any.
  static void parent(RecordContext context, JsonLine to) {
    if (context == null || context.caller() == null) return;
    to.number("parentProcessInstanceKey", context.caller().place().processInstanceKey())
        .number("parentElementInstanceKey", context.caller().place().key());
  }

  /// Writes the paths from the root process instance to the element.
  static void path(RecordContext context, JsonLine to) {
    if (context == null) return;
    List<RecordContext> callers = callers(context);
    to.beginArray("elementInstancePath");
    for (RecordContext caller : callers) to.item(caller.scopes());
    to.item(context.scopes()).endArray().beginArray("processDefinitionPath");
    for (RecordContext caller : callers) to.item(caller.place().definition().key());
    to.item(context.place().definition().key()).endArray().beginArray("callingElementPath");
    for (RecordContext caller : callers) to.item(placeOfCall(caller.place()));
    to.endArray();
  }

  /// Returns the calling instances, outermost first.
  private static List<RecordContext> callers(RecordContext context) {
    if (context.caller() == null) return List.of();
    var callers = new ArrayList<RecordContext>();
    for (RecordContext next = context.caller(); next != null; next = next.caller())
      callers.add(next);
    return callers.reversed();
  }

  /// The zero-based index of a call activity among those of its process, sorted by ID.
  private static long placeOfCall(Place place) {
    String id = place.element().id();
    return place.definition().model().elements().stream()
        .filter(element -> element.type() == ElementType.CALL_ACTIVITY)
        .filter(element -> element.id().compareTo(id) < 0)
        .count();
  }
}
