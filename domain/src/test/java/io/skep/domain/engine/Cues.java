package io.skep.domain.engine;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.json;

import io.skep.domain.engine.Script.After;
import io.skep.domain.engine.Script.Cancelled;
import io.skep.domain.engine.Script.Chosen;
import io.skep.domain.engine.Script.Cue;
import io.skep.domain.engine.Script.Last;
import io.skep.domain.engine.Script.Modified;
import io.skep.domain.engine.Script.Soon;
import io.skep.domain.engine.Script.WhenStill;
import io.skep.domain.engine.operation.modification.Ancestry;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.Move;
import io.skep.domain.engine.operation.transfer.NewKey;
import io.skep.domain.engine.process.condition.ConditionSubscription;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Part;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.element.event.AttachedEvent;
import io.skep.domain.engine.process.element.event.IntermediateCatchEvent;
import io.skep.domain.engine.process.element.event.Subscription;
import io.skep.domain.engine.process.element.event.definition.ConditionDefinition;
import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.incident.Incident;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.message.ProcessSubscription;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.engine.process.signal.SignalSubscription;
import io.skep.domain.engine.process.timer.Timer;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerTimer;
import io.skep.domain.engine.process.usertask.UserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The external actions that a [Script] allows in a state.
final class Cues {
  private static final Pattern REPAIR = Pattern.compile("ok\\d+");

  private final Script script;

  /// Keys of element instances, each with the name of a cue that was given there.
  private final Set<String> given = new HashSet<>();

  private State state;

  /// @param mark what is remembered once it is done; empty if nothing is
  record Action(List<Command> commands, boolean isListener, String mark) {
    Action(Command command, String mark) {
      this(List.of(command), false, mark);
    }
  }

  Cues(Script script) {
    this.script = script;
  }

  void gave(Action action) {
    given.add(action.mark());
  }

  /// The instance was imported, and its elements have other keys.
  void follow(List<NewKey> keys) {
    var moved = new HashSet<String>();
    for (NewKey key : keys)
      for (String mark : given)
        if (mark.startsWith(key.id())) moved.add(key.key() + mark.substring(key.id().length()));
    given.clear();
    given.addAll(moved);
  }

  List<Action> allowed(State state) {
    this.state = state;
    var actions = new ArrayList<Action>();
    for (long key : state.elements().sortedKeys()) {
      ElementInstance at = get(key);
      if (get(at.processInstanceKey()).isSuspended()) continue;
      repair(at, actions);
      for (Part part : parts(at)) {
        switch (part) {
          case Incident incident -> actions.add(resolve(incident));
          case Job job -> work(job, at, actions);
          case UserTask task -> {
            if (task.waiting() == null && mayWork(at))
              actions.add(new Action(new CompleteUserTask(task.key(), json("{}"), ""), ""));
          }
          case Subscription<?> awaited -> occur(awaited, at, actions);
          default -> {}
        }
      }
    }
    return actions;
  }

  private void repair(ElementInstance at, List<Action> actions) {
    Cue cue = cueOfRepair(at);
    if (cue == null || !isStill(at, at.key())) return;
    String id = at.element().id();
    long root = at.processInstanceKey();
    Command command =
        switch (cue) {
          case Modified(String target) when target.isEmpty() ->
              new ModifyProcessInstance(root, List.of(), List.of(at.key()));
          case Modified(String target) -> {
            var move = new Move(id, at.key(), target, Ancestry.SOURCE_PARENT, -1, List.of());
            yield new ModifyProcessInstance(root, List.of(), List.of(), List.of(), List.of(move));
          }
          default -> new CancelProcessInstance(root);
        };
    actions.add(new Action(command, at.scopeKey() + id));
  }

  /// A multi-instance has the id of its activity, and is modified as a whole.
  private Cue cueOfRepair(ElementInstance at) {
    Cue cue = script.of(at.element().id());
    return cue instanceof Cancelled || (cue instanceof Modified && !isIteration(at)) ? cue : null;
  }

  private boolean isIteration(ElementInstance at) {
    return at.scopeKey() != 0 && get(at.scopeKey()).element() instanceof MultiInstance;
  }

  private static Action resolve(Incident incident) {
    Matcher repair = REPAIR.matcher(incident.created().message());
    if (!repair.find()) throw new AssertionError("an incident of no script: " + incident.created());
    var variable = json("{\"%s\":true}".formatted(repair.group()));
    return new Action(
        List.of(
            new SetVariables(incident.place().processInstanceKey(), variable, true),
            new ResolveIncident(incident.key())),
        false,
        "");
  }

  private void work(Job job, ElementInstance at, List<Action> actions) {
    var complete = new CompleteJob(job.key(), json("{}"));
    JobKind kind = job.origin().kind();
    if (kind.isListener() || kind.isTaskListener()) {
      actions.add(new Action(List.of(complete), true, ""));
      return;
    }
    if (!mayWork(at)) return;
    switch (script.of(at.element().id())) {
      case Chosen chosen -> choose(chosen, job, at, actions);
      case Last(String scopeId, boolean throwsError) -> {
        var error = new ThrowError(job.key(), ModelGenerator.ERROR, "", json("{}"));
        if (isStill(endedBy(at, scopeId), job.key()))
          actions.add(new Action(throwsError ? error : complete, ""));
      }
      case After(String scopeId, String otherId) -> {
        if (given.contains(around(at, scopeId).key() + otherId))
          actions.add(new Action(complete, ""));
      }
      case null, default -> actions.add(new Action(complete, ""));
    }
  }

  /// One item of a multi-instance sub-process ends the whole.
  private ElementInstance endedBy(ElementInstance last, String scopeId) {
    ElementInstance scope = around(last, scopeId);
    return isIteration(scope) && scopeId.startsWith("sub") ? get(scope.scopeKey()) : scope;
  }

  private void choose(Chosen chosen, Job job, ElementInstance at, List<Action> actions) {
    String begun = at.key() + "begun";
    String replaced = at.key() + "replaced";
    if (!given.contains(begun)) actions.add(choice(job, chosen.activities(), false, begun));
    else if (chosen.replacement().isEmpty() || given.contains(replaced))
      actions.add(choice(job, List.of(), false, ""));
    else if (isStill(at, job.key()))
      actions.add(choice(job, List.of(chosen.replacement()), true, replaced));
  }

  private static Action choice(Job job, List<String> ids, boolean endsRest, String mark) {
    List<Activity> activities = ids.stream().map(id -> new Activity(id, json("{}"))).toList();
    var result = new JobResult(activities, ids.isEmpty(), endsRest);
    return new Action(new CompleteJob(job.key(), json("{}"), result), mark);
  }

  /// Whether it is not stuck, and every event that accompanies it or a scope around it has come.
  private boolean mayWork(ElementInstance at) {
    if (isStuck(at)) return false;
    for (ElementInstance scope = at; scope != null; scope = get(scope.aroundKey()))
      for (Part part : parts(scope))
        if (part instanceof Subscription<?> awaited
            && script.of(idOf(awaited)) instanceof Soon
            && !given.contains(scope.key() + idOf(awaited))) return false;
    return true;
  }

  private void occur(Subscription<?> awaited, ElementInstance holder, List<Action> actions) {
    String mark = holder.key() + idOf(awaited);
    boolean isTime =
        switch (script.of(idOf(awaited))) {
          case Soon _ -> true;
          case WhenStill _ -> isStill(holder, awaited.key());
          case After(_, String otherId) -> given.contains(holder.key() + otherId);
          case null, default -> false;
        };
    if (isTime && holder.isActive() && !given.contains(mark))
      actions.add(new Action(commandFor(awaited, holder), mark));
  }

  private static Command commandFor(Subscription<?> awaited, ElementInstance holder) {
    return switch (awaited) {
      case Timer timer -> new TriggerTimer(timer.key());
      case SignalSubscription signal ->
          new BroadcastSignal(signal.start().signalName(), json("{}"), TENANT);
      case ProcessSubscription message ->
          new PublishMessage(
              message.start().messageName(),
              message.start().correlationKey(),
              3_600_000,
              "",
              json("{}"),
              TENANT);
      case ConditionSubscription _ -> {
        Element event = holder.definition().model().element(awaited.event());
        EventDefinition definition =
            event instanceof AttachedEvent attached
                ? attached.event()
                : ((IntermediateCatchEvent) event).event();
        String variable = ((ConditionDefinition) definition).condition().text();
        yield new SetVariables(holder.key(), json("{\"%s\":true}".formatted(variable)), true);
      }
    };
  }

  /// @param asking key of the job, subscription or element instance whose cue is waiting for that
  private boolean isStill(ElementInstance at, long asking) {
    if (!at.isActive() || at.isInterrupted() || at.endedBy() >= 0) return false;
    if (!at.hasOnlyCountedTokens() || (at.isSuspended() && !at.heldSteps().isEmpty())) return false;
    if (get(at.processInstanceKey()).queuedSteps() != null) return false;
    if (cueOfRepair(at) != null && at.key() != asking) return false;
    boolean asks = false;
    for (Part part : parts(at)) {
      if (part.key() == asking) asks |= part instanceof Job;
      else if (isPending(part, at)) return false;
    }
    if (at.calledKey() != 0) return isStill(get(at.calledKey()), asking);
    for (long child = at.firstChild(); child != 0; child = get(child).nextSibling())
      if (!isStill(get(child), asking)) return false;
    return at.hasChildren() || isStuck(at) || asks;
  }

  private boolean isPending(Part part, ElementInstance holder) {
    return switch (part) {
      case Incident _ -> true;
      case Job job -> job.origin().kind() != JobKind.BPMN_ELEMENT;
      case Subscription<?> awaited ->
          switch (script.of(idOf(awaited))) {
            case WhenStill _ -> true;
            case Soon _ -> !given.contains(holder.key() + idOf(awaited));
            // It comes after the cue that asks, if that is of the same holder.
            case After(_, String otherId) -> given.contains(holder.key() + otherId);
            case null, default -> false;
          };
      default -> false;
    };
  }

  private static boolean isStuck(ElementInstance at) {
    return at.element().id().contains(Script.STUCK);
  }

  private static String idOf(Subscription<?> awaited) {
    return awaited.place().definition().model().element(awaited.event()).id();
  }

  private ElementInstance around(ElementInstance at, String id) {
    return at.element().id().equals(id) ? at : around(get(at.aroundKey()), id);
  }

  private List<Part> parts(ElementInstance at) {
    var parts = new ArrayList<Part>();
    for (int i = 0; i < at.partCount(); i++)
      parts.add(state.elements().parts(at.partKind(i)).get(at.partKey(i)));
    return parts;
  }

  private ElementInstance get(long key) {
    return state.elements().get(key);
  }
}
