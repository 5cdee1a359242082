package io.skep.adapter.history.index;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Row;
import io.skep.domain.engine.TurnCause.ClusterVariablesRead;
import io.skep.domain.engine.TurnCause.RandomDrawn;
import io.skep.domain.engine.TurnCause.ValueRepeated;
import io.skep.domain.engine.process.camunda7.Camunda7Rules;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.CauseFields;
import io.skep.domain.view.value.CausePayload;
import io.skep.domain.view.value.CausePayload.Stored;
import io.skep.domain.view.value.CauseType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A cause of one instance, which [CauseItems] collects until its command has ended.
final class PendingCause {
  final long key;
  final long instanceKey;

  /// The previous cause of the same instance and command.
  final @Nullable PendingCause earlier;

  /// `null` as long as no input is known.
  @Nullable CauseType type;

  /// The element instance that received the input.
  @Nullable Place place;

  /// The index of the event that occurred; -1 for the element of the place.
  int event = -1;

  long targetKey;
  long lastKey;
  boolean hasAssigned;

  /// The element instance of the latest step; 0 before the first.
  long stepKey;

  @Nullable JsonObject taskAttributes;
  @Nullable JsonObject importedInstance;

  private @Nullable CauseDetails details;
  private JsonObject payload = JsonObject.empty();

  /// The indexes of the payload's long members that no variable has yet, by variable name.
  private Map<String, Integer> unmatched = Map.of();

  private @Nullable Stored @Nullable [] stored;
  private @Nullable ClusterVariableReads reads;
  private @Nullable List<CauseDetails> draws;
  private @Nullable List<Long> thrownSignals;

  PendingCause(long key, long instanceKey, @Nullable PendingCause earlier) {
    this.key = key;
    this.instanceKey = instanceKey;
    this.earlier = earlier;
  }

  /// Sets the type, and returns the details for adding to them.
  CauseDetails describe(CauseType as, JsonObject variables) {
    type = as;
    payload = variables;
    for (int i = 0; i < variables.size(); i++) {
      if (variables.length(i) <= ValueRepeated.LONG_BYTES) continue;
      if (unmatched.isEmpty()) unmatched = new HashMap<>();
      String name = variables.name(i);
      unmatched.put(
          name.startsWith(Camunda7Rules.LOCAL)
              ? name.substring(Camunda7Rules.LOCAL.length())
              : name,
          i);
    }
    return details();
  }

  /// Replaces the payload after its variables were set, so none of its values refers to a variable.
  void replacePayload(JsonObject variables) {
    payload = variables;
    unmatched = Map.of();
    stored = null;
  }

  CauseDetails describe(CauseType as) {
    return describe(as, JsonObject.empty());
  }

  CauseDetails details() {
    if (details == null) details = new CauseDetails();
    return details;
  }

  /// Refers to a variable if it has a long value from the payload of this or an earlier cause.
  void match(ValueRepeated value, long asOf) {
    JsonObject document = value.document();
    for (PendingCause cause = this; cause != null; cause = cause.earlier) {
      if (cause.unmatched.isEmpty()) continue;
      String name = document.name(value.member());
      Integer index = cause.unmatched.get(name);
      if (index == null || !cause.payload.hasValue(index, document, value.member())) continue;
      // A list in an inner scope may be an output collection, whose former values are not all kept.
      if (value.scopeKey() != instanceKey && document.value(value.member())[0] == '[') return;
      cause.unmatched.remove(name);
      if (cause.stored == null) cause.stored = new Stored[cause.payload.size()];
      cause.stored[index] = new Stored(cause.payload.name(index), index, value.variableKey(), asOf);
    }
  }

  void add(ClusterVariablesRead read) {
    if (reads == null) reads = new ClusterVariableReads();
    reads.add(read);
  }

  void add(RandomDrawn drawn) {
    if (draws == null) draws = new ArrayList<>();
    draws.add(
        new CauseDetails()
            .text("seed", Long.toString(drawn.seed()))
            .number("count", drawn.count()));
  }

  void addThrownSignal(long signalKey) {
    if (thrownSignals == null) thrownSignals = new ArrayList<>();
    thrownSignals.add(signalKey);
  }

  /// Sets the JSON fields. The common ones are always set, so that most rows share one statement.
  void writeTexts(Row row, Batch batch) {
    CausePayload parts = splitPayload();
    if (thrownSignals != null) details().keys("thrownSignalKeys", thrownSignals);
    String inline = parts.inlineText();
    row.set(CauseFields.VARIABLES, inline == null ? null : batch.hold(inline))
        .set(CauseFields.STORED_VARIABLES, parts.storedText())
        .set(CauseFields.DETAILS, details == null ? null : details.textOrNull());
    if (taskAttributes != null) row.set(CauseFields.TASK_ATTRIBUTES, taskAttributes.toString());
    if (importedInstance != null)
      row.set(CauseFields.IMPORTED_INSTANCE, importedInstance.toString());
    if (draws != null) row.set(CauseFields.RANDOM_DRAWS, CauseDetails.array(draws));
    String read = reads == null ? null : reads.textOrNull();
    if (read != null) row.set(CauseFields.CLUSTER_VARIABLES, read);
  }

  private CausePayload splitPayload() {
    if (stored == null) return new CausePayload(payload, List.of());
    var inline = new JsonObject.Builder();
    var references = new ArrayList<Stored>();
    for (int i = 0; i < payload.size(); i++) {
      Stored reference = stored[i];
      if (reference == null) inline.append(payload.name(i), payload, i);
      else references.add(reference);
    }
    return new CausePayload(inline.build(), references);
  }
}
