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

  /// The process instance around it and around all that it lies in, and the id of a sampled trace.
  ///
  /// @param context `null` if nothing is known
  static void root(RecordContext context, JsonLine to) {
    if (context == null) return;
    to.number("rootProcessInstanceKey", context.rootProcessInstanceKey());
    InstanceTrace trace = context.trace();
    if (trace != null && trace.context().isSampled()) to.text("traceId", trace.context().traceId());
  }

  /// What the process instance was given when it was created.
  @SuppressWarnings("ReferenceEquality") // NONE is one shared object.
  static void details(RecordContext context, JsonLine to) {
    if (context == null || context.details() == InstanceDetails.NONE) return;
    to.texts("tags", context.details().tags()).text("businessId", context.details().businessId());
  }

  /// The same for a job or a task, which has a business id only if the instance had it before.
  @SuppressWarnings("ReferenceEquality") // NONE is one shared object.
  static void details(RecordContext context, long key, JsonLine to) {
    if (context == null || context.details() == InstanceDetails.NONE) return;
    to.texts("tags", context.details().tags())
        .text("businessId", context.details().businessIdOf(key));
  }

  /// A business id, unless it is empty.
  static JsonLine businessId(String businessId, JsonLine to) {
    return businessId.isEmpty() ? to : to.text("businessId", businessId);
  }

  /// Who has called the process instance.
  static void parent(RecordContext context, JsonLine to) {
    if (context == null || context.caller() == null) return;
    to.number("parentProcessInstanceKey", context.caller().place().processInstanceKey())
        .number("parentElementInstanceKey", context.caller().place().key());
  }

  /// The way to it from the outermost process instance.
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

  /// The outermost first.
  private static List<RecordContext> callers(RecordContext context) {
    if (context.caller() == null) return List.of();
    var callers = new ArrayList<RecordContext>();
    for (RecordContext next = context.caller(); next != null; next = next.caller())
      callers.add(next);
    return callers.reversed();
  }

  /// The place of a call activity among those of its process, in the order of their ids, from 0 on.
  private static long placeOfCall(Place place) {
    String id = place.element().id();
    return place.definition().model().elements().stream()
        .filter(element -> element.type() == ElementType.CALL_ACTIVITY)
        .filter(element -> element.id().compareTo(id) < 0)
        .count();
  }
}
