package io.skep.domain.engine.process.condition;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.kernel.permission.PermissionGate;
import io.skep.domain.engine.process.condition.ConditionCommand.CheckCondition;
import io.skep.domain.engine.process.condition.ConditionCommand.EvaluateConditional;
import io.skep.domain.engine.process.condition.ConditionEvent.ConditionsEvaluated;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.rollout.EventStart;
import io.skep.domain.engine.process.element.event.ConditionStartEvent;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent.Trigger;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.queue.Pauses;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Evaluates conditional start events at a client's request, and starts an instance for each
/// condition that is true.
public final class ConditionalStarts {
  private ConditionalStarts() {}

  public static void process(ConditionCommand command, Turn turn) {
    switch (command) {
      case EvaluateConditional evaluate -> evaluate(evaluate, turn);
      case CheckCondition(long key) -> turn.conditions().lookAgain(key);
    }
  }

  /// The ids of the processes that would be started.
  private static List<String> started(EvaluateConditional command, Turn turn) {
    List<EventStart> starts = starts(command, turn);
    if (starts == null) return List.of();
    return starts.stream()
        .filter(start -> isTrue(start, command.variables(), turn))
        .map(start -> start.definition().bpmnProcessId())
        .toList();
  }

  private static void evaluate(EvaluateConditional command, Turn turn) {
    List<EventStart> starts = starts(command, turn);
    if (starts == null) {
      turn.reject(
          Reason.NOT_FOUND,
          "Expected a process definition with key '%d', but there is none"
              .formatted(command.processDefinitionKey()));
      return;
    }
    Pauses pauses = Pauses.of(turn.state());
    for (EventStart start : starts) {
      ProcessDefinition definition = start.definition();
      if (pauses.has(new ProcessName(definition.tenantId(), definition.bpmnProcessId()))
          && isTrue(start, command.variables(), turn)
          && Pauses.refuseStart(definition, turn)) return;
    }
    long key = turn.nextKey();
    turn.append(
        new ConditionsEvaluated(
            key, command.processDefinitionKey(), command.variables(), command.tenantId()));
    var started = new ArrayList<Answer.InstanceCreated>();
    for (EventStart start : starts) {
      // A condition with a random number may hold now that did not when permissions were checked.
      if (isTrue(start, command.variables(), turn)
          && turn.sender().may(CommandPermits.CREATE_INSTANCE, start.definition().bpmnProcessId()))
        started.add(start(rolledOut(start, command, turn), command.variables(), turn));
    }
    turn.answer(new Answer.ConditionsEvaluated(key, started, command.tenantId()));
  }

  /// The candidate of a rollout takes a start only if its own condition is true as well.
  private static EventStart rolledOut(EventStart start, EvaluateConditional command, Turn turn) {
    if (command.processDefinitionKey() > 0) return start;
    EventStart chosen = start.rolledOut("", command.variables(), turn);
    boolean isDefault = chosen.definition().key() == start.definition().key();
    return isDefault || isTrue(chosen, command.variables(), turn) ? chosen : start;
  }

  private static Answer.InstanceCreated start(EventStart start, JsonObject variables, Turn turn) {
    long instanceKey = turn.nextKey();
    ProcessDefinition definition = start.definition();
    Elements.enterProcess(instanceKey, definition, start.event(), variables, turn);
    return new Answer.InstanceCreated(
        definition.key(),
        definition.bpmnProcessId(),
        definition.version(),
        instanceKey,
        definition.tenantId(),
        List.of(),
        "");
  }

  /// @return `null` if there is no such definition
  private static @Nullable List<EventStart> starts(EvaluateConditional command, Turn turn) {
    long definitionKey = command.processDefinitionKey();
    if (definitionKey <= 0) {
      return turn
          .state()
          .startSubscriptions()
          .of(Trigger.CONDITION, "", command.tenantId())
          .stream()
          .map(subscription -> new EventStart(subscription.definition(), subscription.startEvent()))
          .toList();
    }
    ProcessDefinition definition = turn.state().processes().get(definitionKey);
    if (definition == null || !Tenants.same(definition.tenantId(), command.tenantId())) return null;
    return definition.model().triggeredStarts().stream()
        .filter(event -> definition.model().element(event) instanceof ConditionStartEvent)
        .map(event -> new EventStart(definition, event))
        .toList();
  }

  private static boolean isTrue(EventStart start, JsonObject variables, Turn turn) {
    var event = (ConditionStartEvent) start.definition().model().element(start.event());
    return Conditions.isTrue(
        turn.evaluator()
            .evaluateInTenant(event.condition().condition(), variables, start.definition()));
  }

  /// Checks the processes whose start conditions hold.
  static void checkPermissions(PermissionGate gate, EvaluateConditional command) {
    gate.needAll(CommandPermits.CREATE_INSTANCE, started(command, gate.turn()));
  }
}
