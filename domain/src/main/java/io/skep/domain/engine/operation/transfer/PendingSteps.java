package io.skep.domain.engine.operation.transfer;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.condition.ConditionCommand.CheckCondition;
import io.skep.domain.engine.process.element.ElementCommand.ActivateElement;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementCommand.ContinueListeners;
import io.skep.domain.engine.process.element.ElementCommand.EnterElement;
import io.skep.domain.engine.process.element.ElementCommand.EnterEvent;
import io.skep.domain.engine.process.element.ElementCommand.ResumeElement;
import io.skep.domain.engine.process.element.ElementCommand.TerminateElement;
import io.skep.domain.engine.process.element.ElementCommand.TerminateEmptied;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.adhoc.AdHocActivation;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.engine.process.queue.Delays;
import io.skep.domain.engine.process.queue.Moment;
import io.skep.domain.engine.process.queue.QueuedCause;
import io.skep.domain.engine.process.usertask.TaskListenerCommand.ContinueTask;
import io.skep.domain.engine.process.usertask.TaskListeners;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Collects the steps that an imported instance takes next: first the listed ones, then those that
/// follow from the states of its elements. Also creates the tokens that these steps consume.
final class PendingSteps {
  private static final List<StepKind> KINDS = List.of(StepKind.values());

  private final Given root;
  private final Findings findings;
  private final Turn turn;
  private final Map<Long, Imported> byKey = new HashMap<>();
  private final List<Command> listed = new ArrayList<>();
  private final List<Command> added = new ArrayList<>();

  /// The positions of the listed steps with which a later cause begins.
  private final List<Integer> causeStarts = new ArrayList<>();

  /// Indexes of the elements that added tokens are heading for, by scope key.
  private final Map<Long, List<Integer>> aims = new HashMap<>();

  /// Ids of the elements that a listed step ends.
  private final Set<String> ending = new HashSet<>();

  PendingSteps(Given root, Findings findings, Turn turn) {
    this.root = root;
    this.findings = findings;
    this.turn = turn;
    for (Given step : root.get("steps").items()) {
      StepKind kind = step.get("step").oneOf(KINDS);
      if (kind == StepKind.COMPLETE || kind == StepKind.TERMINATE) ending.add(step.get("at").id());
    }
  }

  void know(Imported element) {
    byKey.put(element.key(), element);
  }

  /// Whether a listed step ends an element, which then needs no job or subscription.
  boolean ends(Imported element) {
    return !ending.isEmpty() && ending.contains(element.given.get("id").id());
  }

  void add(Imported at, StepKind kind, Command step) {
    at.steps.add(kind);
    added.add(step);
    if (step instanceof ActivateElement next)
      aims.computeIfAbsent(at.key(), _ -> new ArrayList<>()).add(next.element());
  }

  List<Integer> aims(Imported scope) {
    return aims.getOrDefault(scope.key(), List.of());
  }

  /// Reads the lists, once all elements are installed.
  void read(List<Imported> processes) {
    listed.addAll(read(root.get("steps")));
    List<Given> items = root.get("steps").items();
    for (int i = 0; i < items.size() && turn.has(Feature.WHOLE_CAUSES); i++)
      if (items.get(i).get("beginsCause").flag()) causeStarts.add(i);
    for (Imported process : processes) {
      Given list = process.given.get("stoppedSteps");
      // Nothing releases them once their incident has ended with its element's work.
      boolean areReleased = process.stoppedBy != 0 || process.steps.remove(StepKind.RETRY);
      List<Command> stopped = read(list);
      if (areReleased && (process.stoppedBy != 0 || !list.isAbsent())) {
        long incidentKey = process.stoppedBy == 0 ? process.key() : process.stoppedBy;
        turn.append(new ElementEvent.StepsStopped(process.key(), incidentKey, stopped));
      } else if (areReleased) {
        process.steps.add(StepKind.RETRY);
      } else if (!stopped.isEmpty()) {
        list.fault("Expected an incident with stopsSteps for them, but there is none");
      }
    }
  }

  /// Adds the steps to the turn as follow-ups. A suspended instance holds its steps back.
  void release(long rootKey) {
    var first =
        new ArrayList<>(
            listed.subList(0, causeStarts.isEmpty() ? listed.size() : causeStarts.getFirst()));
    first.addAll(added);
    if (causeStarts.isEmpty()) {
      first.forEach(turn::then);
      return;
    }
    queue(first, rootKey);
    for (int i = 0; i < causeStarts.size(); i++) {
      int end = i + 1 < causeStarts.size() ? causeStarts.get(i + 1) : listed.size();
      queue(listed.subList(causeStarts.get(i), end), rootKey);
    }
  }

  private void queue(List<Command> steps, long rootKey) {
    if (steps.isEmpty()) return;
    var cause = new QueuedCause(Moment.now(turn), List.copyOf(steps), 0);
    Delays.queue(turn.state().elements().get(rootKey), cause, turn);
  }

  private List<Command> read(Given list) {
    var steps = new ArrayList<Command>();
    for (Given given : list.items()) {
      StepKind kind = given.get("step").oneOf(KINDS);
      Imported at = find(given.get("at"));
      if (kind == null) given.get("step").expected("one of " + KINDS);
      Command step = kind == null || at == null ? null : read(given, kind, at);
      if (step == null || at == null) {
        given.fault("Expected a step that its element can take, but it cannot");
        given.skip();
        continue;
      }
      at.steps.add(kind);
      steps.add(step);
    }
    return List.copyOf(steps);
  }

  private @Nullable Imported find(Given id) {
    long key = findings.keyOf(NewKey.Kind.ELEMENT_INSTANCE, id.id());
    Imported found =
        byKey.get(key != 0 ? key : findings.keyOf(NewKey.Kind.PROCESS_INSTANCE, id.id()));
    if (found == null) id.expected("the id of an element of this instance");
    return found;
  }

  /// `null` if the element cannot take it.
  private @Nullable Command read(Given given, StepKind kind, Imported at) {
    long key = at.key();
    return switch (kind) {
      case TAKE_FLOW, BEGIN_SCOPE, ENTER_EVENT, ENTER_ELEMENT ->
          ElementImport.isScope(at.element())
                  && at.container.hasEntrySteps()
                  && at.stage == Stage.ACTIVE
              ? entry(given, kind, at)
              : null;
      case COMPLETE -> mayComplete(at) ? new CompleteElement(key, variables(given)) : null;
      case CONTINUE_LISTENERS -> new ContinueListeners(key, variables(given));
      case CONTINUE_TASK -> taskResult(given, at);
      case CHECK_CONDITION -> check(given.get("eventId").text(""), at);
      case CONTINUE_LOOP, CONTINUE_AD_HOC -> at.container.readStep(given, kind, at);
      case RETRY -> new ResumeElement(key);
      case TERMINATE -> new TerminateElement(key);
      case TERMINATE_EMPTIED -> new TerminateEmptied(key);
    };
  }

  private static JsonObject variables(Given step) {
    return step.get("variables").object();
  }

  private static boolean mayComplete(Imported at) {
    if (!at.self().isActive()) return true;
    return !ElementImport.passesAtOnce(at.element())
        && !(at.element().isLeftByEvents() && at.self().endedBy() < 0)
        && at.self().calledKey() == 0
        && at.self().part(PartKind.USER_TASK) == 0;
  }

  private @Nullable Command entry(Given given, StepKind kind, Imported scope) {
    Element around = scope.element();
    if (kind == StepKind.TAKE_FLOW) {
      Flow flow = scope.lookups.flow(given.get("flowId"), around);
      if (flow == null) return null;
      if (!scope.model().element(flow.target()).isJoin()) TokenImport.take(flow, scope, turn);
      return new ActivateElement(scope.key(), flow.target(), flow.index());
    }
    Predicate<Element> lives =
        each -> scope.lookups.livesIn(each, around) && !(each instanceof AdHocActivation);
    Predicate<Element> fits =
        switch (kind) {
          case BEGIN_SCOPE -> lives.and(each -> begins(each, around));
          case ENTER_EVENT -> lives.and(each -> !each.isLeftByEvents()).or(around::wrapsActivity);
          default -> lives;
        };
    Element element =
        scope.lookups.element(
            given.get("elementId"), fits, "an element to enter in '%s'".formatted(around.id()));
    if (element == null) return null;
    boolean isFirst =
        kind == StepKind.BEGIN_SCOPE
            || (kind == StepKind.ENTER_EVENT && element.type() == ElementType.START_EVENT);
    // An interrupted scope drops a token for each step that arrives.
    if (!isFirst || around.hasStartToken() || scope.self().isInterrupted())
      turn.append(new ElementEvent.TokenMade(scope.key()));
    return switch (kind) {
      case BEGIN_SCOPE -> new ActivateElement(scope.key(), element.index(), ActivateElement.START);
      case ENTER_EVENT -> new EnterEvent(scope.key(), element.index(), variables(given));
      default ->
          new EnterElement(
              scope.key(),
              element.index(),
              variables(given),
              given.get("afterTerminations").flag() ? EnterElement.AFTER_TERMINATIONS : 0);
    };
  }

  private static boolean begins(Element element, Element scope) {
    return scope instanceof AdHocActivation
        || (scope instanceof Container container && container.startEvent() == element.index());
  }

  private @Nullable Command taskResult(Given given, Imported at) {
    var result =
        new JobResult(
            given.get("denied").flag(),
            given.get("deniedReason").text(""),
            given.get("corrections").object());
    long taskKey = at.self().part(PartKind.USER_TASK);
    if (taskKey == 0 || turn.state().userTasks().get(taskKey).waiting() == null) return null;
    return isPossible(given, TaskListeners.problemOf(result, at.key(), turn))
        ? new ContinueTask(at.key(), result)
        : null;
  }

  static boolean isPossible(Given step, @Nullable String problem) {
    if (problem != null) step.fault("Expected a valid job result, but %s", problem);
    return problem == null;
  }

  private @Nullable Command check(String eventId, Imported at) {
    for (long key : at.self().parts(PartKind.CONDITION))
      if (at.model().element(turn.state().conditions().get(key).event()).id().equals(eventId))
        return new CheckCondition(key);
    return null;
  }
}
