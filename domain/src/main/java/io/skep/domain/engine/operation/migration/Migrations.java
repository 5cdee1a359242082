package io.skep.domain.engine.operation.migration;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.trace.SpanNote.Kind;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationEvent.InstanceMigrated;
import io.skep.domain.engine.operation.transfer.receipt.LockReservation.Status;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.instance.Instances;
import io.skep.domain.engine.process.message.MigratedMessages;
import io.skep.domain.engine.process.trace.Spans;
import io.skep.domain.problem.ProblemCode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Migrates process instances to another definition, all or nothing.
public final class Migrations {
  private Migrations() {}

  public static void process(MigrateProcessInstance command, Turn turn) {
    ElementInstance root =
        turn.sender().visible(turn.state().elements().get(command.processInstanceKey()));
    boolean atAnyStep = !turn.replays(Replayed.MIGRATION_ONLY_AT_REST);
    if (root == null || root.scopeKey() != 0 || !(atAnyStep || root.isActive())) {
      turn.reject(
          Reason.NOT_FOUND,
          "Expected to migrate process instance but no process instance found with key '%d'"
              .formatted(command.processInstanceKey()));
      if (turn.state().elements().get(command.processInstanceKey()) == null)
        StartLockReservations.giveUp(command.processInstanceKey(), turn);
      return;
    }
    ProcessDefinition target = turn.state().processes().get(command.targetDefinitionKey());
    if (target == null || !Tenants.same(target.tenantId(), root.definition().tenantId())) {
      turn.reject(
          Reason.NOT_FOUND,
          "Expected to migrate process instance to process definition but no process definition found with key '%d'"
              .formatted(command.targetDefinitionKey()));
      return;
    }
    String wrong = problemOf(command, root.definition().model(), target.model());
    if (wrong != null) {
      reject(root, Reason.INVALID_ARGUMENT, wrong, turn);
      return;
    }
    long outermostKey = Instances.rootOf(root, turn);
    ElementInstance outermost = turn.state().elements().get(outermostKey);
    if (outermost.isStopped() && !atAnyStep) {
      // Its pending steps refer to elements by their indexes in the source definition.
      String stopped =
          "process instance '%d' was stopped with steps left. Resolve its incident first."
              .formatted(outermostKey);
      reject(root, Reason.INVALID_STATE, stopped, turn);
      return;
    }
    var plan =
        new MigrationPlan(
            root, outermost, target, targets(command), command.recreatedJobTypes(), turn);
    String problem = plan.prepare();
    if (problem != null) {
      reject(root, Reason.INVALID_STATE, problem, plan.code(), turn);
      return;
    }
    if (!obtainsStartLock(root, target.bpmnProcessId(), turn)) return;
    plan.run();

    Spans.appendNoted(new InstanceMigrated(root.key(), command), Kind.INSTANCE_MIGRATED, turn);
    turn.answer(new Answer.Done(root.key()));
  }

  /// Returns `false` if the lock is not granted. The command is then already answered.
  private static boolean obtainsStartLock(ElementInstance root, String processId, Turn turn) {
    Status status = StartLockReservations.obtain(root.key(), processId, turn);
    if (status == Status.REQUESTED) turn.answer(new Answer.Redirected(turn.state().partitionId()));
    if (status == Status.REFUSED)
      reject(root, Reason.INVALID_STATE, MigratedMessages.inUse(root.key(), processId, turn), turn);
    return status == Status.GRANTED;
  }

  private static void reject(ElementInstance root, Reason reason, String problem, Turn turn) {
    reject(root, reason, problem, null, turn);
  }

  private static void reject(
      ElementInstance root, Reason reason, String problem, @Nullable ProblemCode code, Turn turn) {
    String message =
        "Expected to migrate process instance '%d' but %s".formatted(root.key(), problem);
    turn.reject(new Rejection(reason, message, code));
    StartLockReservations.giveUp(root.key(), turn);
  }

  private static Map<String, String> targets(MigrateProcessInstance command) {
    var targets = new LinkedHashMap<String, String>();
    for (Mapping mapping : command.mappings()) targets.put(mapping.sourceId(), mapping.targetId());
    return targets;
  }

  private static @Nullable String problemOf(
      MigrateProcessInstance command, ProcessModel source, ProcessModel target) {
    Set<String> sourceFlows = flowIds(source);
    Set<String> targetFlows = flowIds(target);
    var sources = new TreeSet<String>();
    var twice = new TreeSet<String>();
    for (Mapping mapping : command.mappings()) {
      boolean isFromFlow = sourceFlows.contains(mapping.sourceId());
      boolean isToFlow = targetFlows.contains(mapping.targetId());
      if (!isFromFlow && source.find(mapping.sourceId()) == null)
        return "mapping instructions contain a non-existing source element id '%s'. Elements provided in mapping instructions must exist in the source process definition."
            .formatted(mapping.sourceId());
      if (!isToFlow && target.find(mapping.targetId()) == null)
        return "mapping instructions contain a non-existing target element id '%s'. Elements provided in mapping instructions must exist in the target process definition."
            .formatted(mapping.targetId());
      if (isFromFlow != isToFlow)
        return "mapping instructions map '%s' to '%s', of which only one is a sequence flow. Sequence flows must be mapped to sequence flows."
            .formatted(mapping.sourceId(), mapping.targetId());
      if (!sources.add(mapping.sourceId())) twice.add(mapping.sourceId());
    }
    return twice.isEmpty()
        ? null
        : "the mapping instructions contain duplicate source element ids '%s'.".formatted(twice);
  }

  private static Set<String> flowIds(ProcessModel model) {
    return model.flows().stream().map(Flow::id).collect(Collectors.toSet());
  }
}
