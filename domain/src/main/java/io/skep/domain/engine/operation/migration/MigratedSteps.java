package io.skep.domain.engine.operation.migration;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.condition.ConditionCommand.CheckCondition;
import io.skep.domain.engine.process.element.ElementCommand.ActivateElement;
import io.skep.domain.engine.process.element.ElementCommand.BeginElement;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.element.ElementCommand.ContinueListeners;
import io.skep.domain.engine.process.element.ElementCommand.ContinueLoop;
import io.skep.domain.engine.process.element.ElementCommand.EnterElement;
import io.skep.domain.engine.process.element.ElementCommand.EnterEvent;
import io.skep.domain.engine.process.element.ElementCommand.ResumeElement;
import io.skep.domain.engine.process.element.ElementCommand.TerminateElement;
import io.skep.domain.engine.process.element.ElementCommand.TerminateEmptied;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.ElementEvent.Cause;
import io.skep.domain.engine.process.element.ElementEvent.CausesReplaced;
import io.skep.domain.engine.process.element.ElementEvent.FollowUpsLeft;
import io.skep.domain.engine.process.element.ElementEvent.FollowUpsTaken;
import io.skep.domain.engine.process.element.ElementEvent.HeldStepsMigrated;
import io.skep.domain.engine.process.element.ElementEvent.StepsDequeued;
import io.skep.domain.engine.process.element.ElementEvent.StepsQueued;
import io.skep.domain.engine.process.element.ElementEvent.StepsReleased;
import io.skep.domain.engine.process.element.ElementEvent.StepsStopped;
import io.skep.domain.engine.process.element.ElementEvent.TokenDropped;
import io.skep.domain.engine.process.element.ElementEvent.TokenMade;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementStep;
import io.skep.domain.engine.process.element.HeldSteps;
import io.skep.domain.engine.process.element.adhoc.AdHocActivation;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ContinueAdHoc;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcesses;
import io.skep.domain.engine.process.element.container.EventSubProcess;
import io.skep.domain.engine.process.element.event.HandlerStartEvent;
import io.skep.domain.engine.process.element.lifecycle.Scopes;
import io.skep.domain.engine.process.element.limits.StepOwners;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.engine.process.message.MessageCommand.OpenSubscription;
import io.skep.domain.engine.process.queue.Delays;
import io.skep.domain.engine.process.queue.QueuedCause;
import io.skep.domain.engine.process.usertask.TaskListenerCommand.ContinueTask;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Rewrites the pending steps of a migrated process instance: those that wait for a turn, held by a
/// suspension, or stopped by an incident. Steps refer to elements and flows by index, so each is
/// rewritten for the target and keeps its place in the order.
final class MigratedSteps {
  private final ElementInstance root;
  private final ElementInstance outermost;
  private final MigrationTargets counterparts;
  private final NextElements next;
  private final Turn turn;
  private final Rewritten backlog;
  private final Rewritten queued;
  private final Rewritten queuedAround;
  private final Rewritten held;
  private final Rewritten stopped;

  /// The steps of each of the outermost instance's later causes.
  private final List<Rewritten> causes;

  /// A runaway instance is stopped together with all instances that it has called.
  private final Rewritten stoppedAround;

  /// Token corrections for the first element of a scope, because only some models count that token.
  private final List<ElementEvent> tokens = new ArrayList<>();

  private final Set<ActivateElement> joinChecks = new HashSet<>();
  private final Set<Long> takenOver = new HashSet<>();

  private record Rewritten(List<Command> before, List<Command> after) {
    Rewritten(List<Command> before) {
      this(before, new ArrayList<>());
    }

    Rewritten(@Nullable HeldSteps before) {
      this(before == null ? List.of() : before.commands());
    }

    boolean isChanged() {
      return !before.equals(after);
    }
  }

  /// Collects the current pending steps.
  ///
  /// @param outermost the root of the call hierarchy, possibly `root` itself
  /// @param next records the reason if a step cannot be rewritten
  MigratedSteps(
      ElementInstance root,
      ElementInstance outermost,
      MigrationTargets counterparts,
      NextElements next,
      Turn turn) {
    this.root = root;
    this.outermost = outermost;
    this.counterparts = counterparts;
    this.next = next;
    this.turn = turn;
    backlog = new Rewritten(turn.state().backlog().commands());
    queued = new Rewritten(root.queuedSteps());
    queuedAround = new Rewritten(outermost.key() == root.key() ? null : outermost.queuedSteps());
    causes =
        outermost.laterCauses().all().stream().map(each -> new Rewritten(each.steps())).toList();
    held = new Rewritten(root.suspendedSteps());
    stopped = new Rewritten(root.stoppedSteps());
    stoppedAround = new Rewritten(outermost.key() == root.key() ? null : outermost.stoppedSteps());
  }

  /// Computes the new steps without changing the state.
  ///
  /// @param targets the target element of each element instance, by its key
  void plan(Map<Long, Element> targets) {
    var all = new ArrayList<>(List.of(backlog, queued, queuedAround, held, stopped, stoppedAround));
    all.addAll(causes);
    for (Rewritten steps : all) {
      for (Command step : steps.before()) {
        Command rewritten = rewrite(step, targets);
        if (rewritten != null) steps.after().add(rewritten);
      }
    }
  }

  /// Whether the planned steps include this join check.
  boolean has(ActivateElement joinCheck) {
    return joinChecks.contains(joinCheck);
  }

  /// Whether a planned step starts an interrupting event sub-process in a scope.
  boolean takesOver(long scopeKey) {
    return takenOver.contains(scopeKey);
  }

  /// Replaces the former steps with the planned ones.
  void run() {
    tokens.forEach(turn::append);
    if (backlog.isChanged()) {
      turn.append(new FollowUpsTaken(-1));
      if (!backlog.after().isEmpty())
        turn.append(new FollowUpsLeft(-1, List.copyOf(backlog.after())));
    }
    if (held.isChanged()) turn.append(new HeldStepsMigrated(root.key(), List.copyOf(held.after())));
    queueAgain(root, queued);
    queueAgain(outermost, queuedAround);
    stopAgain(root, stopped);
    stopAgain(outermost, stoppedAround);
    if (causes.stream().anyMatch(Rewritten::isChanged)) replaceCauses();
    Delays.wake(root, turn);
  }

  private void replaceCauses() {
    List<QueuedCause> before = outermost.laterCauses().all();
    var after = new ArrayList<QueuedCause>();
    for (int i = 0; i < causes.size(); i++)
      if (!causes.get(i).after().isEmpty())
        after.add(before.get(i).with(List.copyOf(causes.get(i).after())));
    turn.append(new CausesReplaced(outermost.key(), after));
  }

  private void queueAgain(ElementInstance holder, Rewritten steps) {
    if (!steps.isChanged()) return;
    turn.append(new StepsDequeued(holder.key()));
    if (!steps.after().isEmpty())
      turn.append(new StepsQueued(holder.key(), List.copyOf(steps.after()), false));
  }

  private void stopAgain(ElementInstance holder, Rewritten steps) {
    if (!steps.isChanged()) return;
    long incidentKey = holder.stoppedBy();
    turn.append(new StepsReleased(holder.key()));
    turn.append(new StepsStopped(holder.key(), incidentKey, List.copyOf(steps.after())));
  }

  /// The step for the target; `null` if it would do nothing, or cannot be rewritten.
  private @Nullable Command rewrite(Command step, Map<Long, Element> targets) {
    if (step instanceof OpenSubscription(var waiting) && waiting.processInstanceKey() == root.key())
      return new OpenSubscription(waiting.of(counterparts.target().bpmnProcessId()));
    // Looking up the element of a condition would load other instances from disk.
    if (!(step instanceof ElementStep own) || step instanceof CheckCondition) return step;
    long key = StepOwners.elementOf(step, turn);
    Element to = targets.get(key);
    if (to == null) return step;
    ElementInstance self = turn.state().elements().get(key);
    return switch (own) {
      case CompleteElement complete -> withResultsRenamed(complete, self.element(), to);
      case ElementStep.Entering _, ContinueAdHoc _ when !self.isActive() -> null;
      case ActivateElement activate -> activation(activate, self, to);
      case EnterEvent enter -> occurrence(enter, self, to);
      case EnterElement enter -> insertion(enter, self, to);
      case ContinueAdHoc(_, JobResult choice) -> choice(choice, self, to);
      case TerminateElement _,
          TerminateEmptied _,
          BeginElement _,
          ResumeElement _,
          ContinueListeners _,
          ContinueLoop _,
          ContinueFollowUps _,
          ContinueTask _,
          CheckCondition _ ->
          step;
    };
  }

  private @Nullable Command activation(ActivateElement step, ElementInstance scope, Element to) {
    Element source = source(step.element());
    if (step.flow() == ActivateElement.START) {
      Element first =
          to instanceof AdHocActivation ? next.in(source, to) : next.first(source, (Container) to);
      recountFirst(scope, to);
      return first == null ? null : new ActivateElement(scope.key(), first.index(), step.flow());
    }
    if (source.isJoin()) {
      // Its token is counted at the join, and is migrated there.
      Flow flow = counterparts.flowToJoin(root.definition().model().flows().get(step.flow()));
      if (flow == null) return null;
      var check = new ActivateElement(scope.key(), flow.target(), flow.index());
      joinChecks.add(check);
      return counterparts.target().element(flow.target()).node().scope() == to.index()
          ? check
          : null;
    }
    Element element = next.in(source, to);
    if (element == null) return null;
    List<Flow> incoming = element.node().incoming();
    if (incoming.isEmpty() || element.isJoin()) {
      String reason = element.isJoin() ? "'%s' is a join" : "no sequence flow leads to '%s'";
      next.refuse(source, reason, element.id());
      return null;
    }
    String flowId = counterparts.idOf(root.definition().model().flows().get(step.flow()).id());
    Flow flow =
        incoming.stream()
            .filter(each -> each.id().equals(flowId))
            .findFirst()
            .orElse(incoming.getFirst());
    return new ActivateElement(scope.key(), element.index(), flow.index());
  }

  private @Nullable Command occurrence(EnterEvent step, ElementInstance scope, Element to) {
    Element source = source(step.element());
    Element event = next.ofSameKind(source, to);
    if (event == null) return null;
    if (source.type() == ElementType.START_EVENT) recountFirst(scope, to);
    if (source instanceof EventSubProcess handler
        && source(handler.startEvent()) instanceof HandlerStartEvent start
        && start.interrupting()) takenOver.add(scope.key());
    return new EnterEvent(scope.key(), event.index(), step.variables());
  }

  private @Nullable Command insertion(EnterElement step, ElementInstance scope, Element to) {
    Element element = next.ofSameKind(source(step.element()), to);
    if (element == null) return null;
    return new EnterElement(scope.key(), element.index(), step.variables(), step.steps());
  }

  private Command choice(JobResult choice, ElementInstance whole, Element to) {
    var activities = new ArrayList<Activity>();
    for (Activity chosen : choice.activities()) {
      Element activity =
          next.in(requireNonNull(AdHocSubProcesses.find(whole, chosen.elementId())), to);
      if (activity != null) activities.add(new Activity(activity.id(), chosen.variables()));
    }
    var result = new JobResult(List.copyOf(activities), choice.done(), choice.endsRest());
    return new ContinueAdHoc(whole.key(), result);
  }

  private static Command withResultsRenamed(CompleteElement step, Element from, Element to) {
    String before = from.results();
    String now = to.results();
    int at = before.isEmpty() || before.equals(now) ? -1 : step.variables().indexOf(before);
    if (at < 0) return step;
    JsonObject results =
        now.isEmpty()
            ? Turn.nothing()
            : JsonObject.of(List.of(now), List.of(step.variables().value(at)));
    return new CompleteElement(step.elementInstanceKey(), results);
  }

  private void recountFirst(ElementInstance scope, Element to) {
    boolean wasCounted = Scopes.causeOfFirst(scope) == Cause.TOKEN;
    if (wasCounted == to.hasStartToken()) return;
    tokens.add(wasCounted ? new TokenDropped(scope.key()) : new TokenMade(scope.key()));
  }

  private Element source(int index) {
    return root.definition().model().element(index);
  }
}
