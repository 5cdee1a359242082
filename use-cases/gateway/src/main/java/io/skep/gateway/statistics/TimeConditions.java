package io.skep.gateway.statistics;

import static java.util.Objects.requireNonNull;

import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import io.skep.gateway.query.Instances;
import io.skep.port.in.query.TimeStatistics.Selection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Translates the [Selection] of a statistics request into search conditions for each entity.
record TimeConditions(Selection selection) {
  private static final Map<Entity, ProcessFields> FIELDS =
      Map.of(
          Entity.PROCESS_DEFINITION,
              new ProcessFields(
                  ProcessDefinitionFields.PROCESS_DEFINITION_ID,
                  ProcessDefinitionFields.PROCESS_DEFINITION_KEY),
          Entity.PROCESS_INSTANCE,
              new ProcessFields(
                  ProcessInstanceFields.PROCESS_DEFINITION_ID,
                  ProcessInstanceFields.PROCESS_DEFINITION_KEY),
          Entity.ELEMENT_INSTANCE,
              new ProcessFields(
                  ElementInstanceFields.PROCESS_DEFINITION_ID,
                  ElementInstanceFields.PROCESS_DEFINITION_KEY),
          Entity.INCIDENT,
              new ProcessFields(
                  IncidentFields.PROCESS_DEFINITION_ID, IncidentFields.PROCESS_DEFINITION_KEY));

  /// The fields by which an entity refers to its process.
  private record ProcessFields(Field id, Field key) {}

  /// Items of the process, whatever their time.
  Condition ofProcess(Entity entity) {
    ProcessFields fields = requireNonNull(FIELDS.get(entity));
    return Condition.all(
        equal(fields.id, selection.processDefinitionId()),
        equal(fields.key, selection.processDefinitionKey()),
        ofTenant(entity),
        ofInstance(entity));
  }

  private Condition ofInstance(Entity entity) {
    Condition condition = selection.ofInstance();
    if (condition.equals(Condition.ALWAYS)) return condition;
    return switch (entity) {
      case PROCESS_INSTANCE -> condition;
      case ELEMENT_INSTANCE ->
          Instances.having(ElementInstanceFields.PROCESS_INSTANCE_KEY, condition);
      case INCIDENT -> Instances.having(IncidentFields.PROCESS_INSTANCE_KEY, condition);
      default -> Condition.ALWAYS;
    };
  }

  Condition ofTenant(Entity entity) {
    return equal(requireNonNull(entity.tenantField()), selection.tenantId());
  }

  /// Items of the process with a date in the period.
  Condition within(Entity entity, TypedField<Long> date) {
    return Condition.all(
        ofProcess(entity),
        date.compare(Operator.GREATER_OR_EQUAL, selection.fromMs()),
        date.compare(Operator.LESS, selection.toMs()));
  }

  private static Condition equal(Field field, @Nullable Object value) {
    return value == null ? Condition.ALWAYS : Condition.compare(field, Operator.EQUAL, value);
  }
}
