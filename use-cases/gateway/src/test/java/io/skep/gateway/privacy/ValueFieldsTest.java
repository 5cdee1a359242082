package io.skep.gateway.privacy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ValueFieldsTest {
  /// Fields that repeat a deployed file, or that Skep fills in itself.
  private static final String DERIVED =
      "(process|decision)(Definition|Requirements)?(Id|Ids|Name|VersionTag)|(agentE|e)lement(Id|Name)|.*[tT]enantIds?"
          + "|resource(Id|Name)|versionTag|formId|startFormId|eventProperties|restartEventId|sequenceFlowId"
          + "|traceId|decisionEvaluationInstanceKey|inbound.*|extensionProperties|tool.*|deployedBy|bytes|rules";

  /// Entities and fields whose text an erasure searches in another field.
  private static final Set<String> ELSEWHERE =
      Set.of(
          "user-tasks",
          "element-instances/wait-states",
          "message-start-events",
          "decision-definitions",
          "process-definitions.name",
          "tasks.name",
          "tasks.tags",
          "tasks.summary",
          "tasks.summaryError",
          "tasks.postponements",
          // Names from the model.
          "tasks.summaryVariables",
          "variables.sourceNames",
          "incidents.messageVariables",
          "forms.withheldProcessIds",
          "element-instances.taskSummaryVariables",
          "tasks.businessId",
          "jobs.businessId",
          "message-subscriptions.businessId",
          "correlated-message-subscriptions.businessId",
          "decision-instances.businessId",
          "incidents.errorPattern",
          "incidents.errorCause",
          "cluster-variables.metadataKeys",
          "deployed-files.name",
          "deployed-files.text",
          "timers.interval",
          "causes.storedVariables",
          // Only numbers.
          "causes.randomDraws");

  @Test
  void shouldSearchEveryFieldThatCanHoldPersonalData() {
    var forgotten = new ArrayList<String>();
    for (Entity entity : Entity.values()) {
      for (Field field : entity.fields()) {
        String name = entity.path() + "." + field.name();
        boolean isText =
            Set.of(FieldType.TEXT, FieldType.TEXTS, FieldType.JSON).contains(field.type());
        boolean isExempt =
            field.name().matches(DERIVED)
                || ELSEWHERE.contains(name)
                || ELSEWHERE.contains(entity.path());
        if (isText && !isExempt && !ValueFields.of(entity).all().contains(field))
          forgotten.add(name);
      }
    }
    assertEquals(List.of(), forgotten, "Add these to ValueFields");
  }
}
