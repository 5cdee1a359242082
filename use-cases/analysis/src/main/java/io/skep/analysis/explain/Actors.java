package io.skep.analysis.explain;

import static io.skep.analysis.past.HistoryReader.number;
import static io.skep.analysis.past.HistoryReader.text;

import io.skep.analysis.past.HistoryReader;
import io.skep.domain.view.AuditLogFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.AuditEntityType;
import io.skep.domain.view.value.AuditOperationType;
import io.skep.domain.view.value.AuditResult;
import io.skep.domain.view.value.JobState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Who did what in an instance: its workers, and the users that the caller may read in the audit
/// log.
final class Actors {

  private final Map<SetAt, String> setters = new HashMap<>();
  private final Map<Long, String> completers = new HashMap<>();

  private record SetAt(String variableKey, long timeMs) {}

  Actors(HistoryReader reader, long processInstanceKey) {
    Condition completed =
        Condition.all(
            JobFields.PROCESS_INSTANCE_KEY.equalTo(processInstanceKey),
            JobFields.STATE.equalTo(JobState.COMPLETED));
    for (Hit job : reader.some(Entity.JOB, completed).hits())
      if (!text(JobFields.WORKER, job).isEmpty())
        completers.put(number(JobFields.ELEMENT_INSTANCE_KEY, job), text(JobFields.WORKER, job));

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
    if (actor == null) return;
    if (AuditLogFields.ENTITY_TYPE.of(entry) == AuditEntityType.VARIABLE)
      setters.put(
          new SetAt(
              text(AuditLogFields.ENTITY_KEY, entry), number(AuditLogFields.TIMESTAMP, entry)),
          actor);
    else if (AuditLogFields.OPERATION_TYPE.of(entry) == AuditOperationType.COMPLETE)
      completers.put(number(AuditLogFields.ELEMENT_INSTANCE_KEY, entry), actor);
  }

  @Nullable String whoSet(long variableKey, long timeMs) {
    return setters.get(new SetAt(Long.toString(variableKey), timeMs));
  }

  @Nullable String whoCompleted(long elementInstanceKey) {
    return completers.get(elementInstanceKey);
  }
}
