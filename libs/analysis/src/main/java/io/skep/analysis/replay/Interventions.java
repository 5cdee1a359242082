package io.skep.analysis.replay;

import io.skep.domain.search.Page;
import io.skep.domain.view.AuditLogFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.AuditOperationType;
import io.skep.domain.view.value.AuditResult;
import io.skep.port.in.query.InstanceReplays.Obstacle;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Finds modifications and migrations in the audit log, to say why instances were not reproduced.
final class Interventions {
  private static final int MAX_ENTRIES = 1_000;

  private Interventions() {}

  /// By the key of the instance. An instance is missing if the caller finds no entry for it.
  static Map<Long, NotReplayable> of(Searches searches, List<Long> instanceKeys) {
    var found = new HashMap<Long, NotReplayable>();
    if (instanceKeys.isEmpty()) return found;
    Condition condition =
        Condition.all(
            AuditLogFields.PROCESS_INSTANCE_KEY.in(instanceKeys),
            AuditLogFields.RESULT.equalTo(AuditResult.SUCCESS),
            AuditLogFields.OPERATION_TYPE.in(
                List.of(AuditOperationType.MODIFY, AuditOperationType.MIGRATE)));
    for (Hit entry :
        searches.page(Entity.AUDIT_LOG, condition, List.of(), Page.first(MAX_ENTRIES)).hits())
      found.putIfAbsent(
          PastReader.number(AuditLogFields.PROCESS_INSTANCE_KEY, entry),
          AuditLogFields.OPERATION_TYPE.of(entry) == AuditOperationType.MODIFY
              ? new NotReplayable(
                  Obstacle.MODIFIED, "The instance was modified, so it did not follow its model.")
              : migrated());
    return found;
  }

  static NotReplayable migrated() {
    return new NotReplayable(
        Obstacle.MIGRATED, "The instance was migrated, so it ran in more than one model.");
  }
}
