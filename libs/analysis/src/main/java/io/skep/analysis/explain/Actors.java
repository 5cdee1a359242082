package io.skep.analysis.explain;

import static java.util.Objects.requireNonNullElse;

import io.skep.domain.view.AuditLogFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.AuditEntityType;
import io.skep.domain.view.value.AuditOperationType;
import io.skep.domain.view.value.AuditResult;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Who did what in an instance, as far as the caller may read it in the audit log.
final class Actors {
  private final Map<String, Long> creationTimes = new HashMap<>();
  private final Map<SetAt, String> setters = new HashMap<>();
  private final Map<Long, String> completers = new HashMap<>();

  private record SetAt(String variableKey, long timeMs) {}

  Actors(HistoryReader reader, long processInstanceKey) {
    Condition own = AuditLogFields.PROCESS_INSTANCE_KEY.equalTo(processInstanceKey);
    Condition succeeded = AuditLogFields.RESULT.equalTo(AuditResult.SUCCESS);
    // Readers' entries would displace the changes from the page.
    Condition changes =
        AuditLogFields.OPERATION_TYPE.in(
            List.of(
                AuditOperationType.CREATE, AuditOperationType.UPDATE, AuditOperationType.COMPLETE));
    for (Hit entry : reader.some(Entity.AUDIT_LOG, Condition.all(own, succeeded, changes)).hits())
      add(entry);
  }

  private void add(Hit entry) {
    String actor = AuditLogFields.ACTOR_ID.of(entry);
    AuditOperationType operation = AuditLogFields.OPERATION_TYPE.of(entry);
    Long elementKey = AuditLogFields.ELEMENT_INSTANCE_KEY.of(entry);
    if (AuditLogFields.ENTITY_TYPE.of(entry) == AuditEntityType.VARIABLE) {
      String key = requireNonNullElse(AuditLogFields.ENTITY_KEY.of(entry), "");
      long timeMs = requireNonNullElse(AuditLogFields.TIMESTAMP.of(entry), 0L);
      if (operation == AuditOperationType.CREATE) creationTimes.put(key, timeMs);
      if (actor != null) setters.put(new SetAt(key, timeMs), actor);
    } else if (operation == AuditOperationType.COMPLETE && elementKey != null && actor != null) {
      completers.put(elementKey, actor);
    }
  }

  /// Epoch milliseconds; `null` unless a client has created the variable with a call of its own.
  @Nullable Long creationTimeOf(long variableKey) {
    return creationTimes.get(Long.toString(variableKey));
  }

  @Nullable String whoSet(long variableKey, long timeMs) {
    return setters.get(new SetAt(Long.toString(variableKey), timeMs));
  }

  @Nullable String whoCompleted(long elementInstanceKey) {
    return completers.get(elementInstanceKey);
  }
}
