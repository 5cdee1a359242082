package io.skep.domain.engine.operation.transfer;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.AfterEndings;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementCommand.ContinueListeners;
import io.skep.domain.engine.process.element.ElementCommand.ResumeElement;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.ElementEvent.Cause;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.adhoc.AdHocActivation;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcesses;
import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.event.CompensationThrowEvent;
import io.skep.domain.engine.process.element.event.LinkThrowEvent;
import io.skep.domain.engine.process.element.gateway.ExclusiveGateway;
import io.skep.domain.engine.process.element.gateway.InclusiveGateway;
import io.skep.domain.engine.process.element.gateway.ParallelGateway;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.lifecycle.Scopes;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.element.multiinstance.MultiInstances;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.job.secret.Secrets;
import io.skep.domain.engine.process.usertask.TaskSummaries;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ValueType;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Installs the tree of element instances of an import, each in its given state. Delegates their
/// jobs, user tasks, subscriptions, tokens and incidents to the other import classes.
final class ElementImport {
  private static final List<Stage> STAGES = List.of(Stage.values());

  private final Installation in;
  private final Turn turn;
  private final TokenImport tokens;
  private final EventImport events;
  private final JobImport jobs;
  private final TaskImport tasks;
  private final IncidentImport incidents;

  ElementImport(Installation in) {
    this.in = in;
    turn = in.turn;
    tokens = new TokenImport(in);
    events = new EventImport(in);
    jobs = new JobImport(in);
    tasks = new TaskImport(in);
    incidents = new IncidentImport(in);
  }

  Stage stageOf(Given given, Element element) {
    List<Stage> possible = STAGES;
    if (element.index() == 0) possible = without(Stage.AFTER, Stage.AFTER);
    else if (element instanceof AdHocActivation) possible = without(Stage.BEFORE, Stage.ACTIVATING);
    else if (element.isLeftByEvents()) possible = without(Stage.DONE, Stage.AFTER);
    else if (passesAtOnce(element)) possible = without(Stage.DONE, Stage.COMPLETING);
    Stage stage = given.get("state").oneOf(possible);
    return stage == null ? Stage.ACTIVE : stage;
  }

  private static List<Stage> without(Stage one, Stage other) {
    return STAGES.stream().filter(stage -> stage != one && stage != other).toList();
  }

  /// Whether an element is entered and left in one step, in which it takes its flows.
  static boolean passesAtOnce(Element element) {
    return element instanceof ExclusiveGateway
        || element instanceof InclusiveGateway
        || element instanceof ParallelGateway;
  }

  /// Creates the element instance, without parts or children.
  void begin(Imported it) {
    turn.append(new ElementEvent.ElementActivating(it.place, Cause.START, startOf(it.given)));
    in.steps.know(it);
    in.findings.name(
        it.isProcess() ? NewKey.Kind.PROCESS_INSTANCE : NewKey.Kind.ELEMENT_INSTANCE,
        it.given,
        it.key());
    var _ = it.given.get("type").oneOf(List.of(it.element().type()));
  }

  /// The source's clock may be ahead, and nothing may end before its start.
  private long startOf(Given element) {
    return Math.min(element.get("startedAt").pastTime(turn.startTimeMs()), turn.startTimeMs());
  }

  /// Gives an element instance its state, its parts and its children.
  ///
  /// @param scope `null` for a process instance
  void fill(Imported it, @Nullable Imported scope) {
    setVariables(it, scope);
    become(it);
    boolean hasBegun = it.stage != Stage.BEFORE && it.stage != Stage.ACTIVATING;
    if (hasBegun) it.container.beforeChildren(it);
    if (it.stage == Stage.ACTIVE || it.stage == Stage.TERMINATING) fillScope(it);
    if (hasBegun) it.container.afterChildren(it);
    readEndings(it);
    tasks.install(it);
    jobs.install(it);
    TaskSummaries.updateIfOpen(it.self(), turn);
    incidents.install(it, events.install(it));
    goOn(it);
  }

  private void setVariables(Imported it, @Nullable Imported scope) {
    JsonObject variables = it.given.get("variables").object();
    if (!in.hasRoom(variables.size())) return;
    if (scope != null) scope.container.placeChild(it, variables);
    // As at the source, input mappings must not see the variables that they create.
    placeSecrets(it);
    Variables.setLocal(it.key(), it.place.processInstanceKey(), variables, turn);
  }

  /// Derives the places of secrets from the model. If the imported file could specify them, its
  /// author could have secrets sent anywhere.
  private void placeSecrets(Imported it) {
    Expression inputs = it.element().node().inputs();
    boolean isWanted =
        it.given.get("usesSecrets").flag()
            || (!in.isExact && it.place.definition().deployed().namesSecrets());
    if (!isWanted || inputs == null || it.stage == Stage.BEFORE) return;
    if (turn.evaluator().evaluateInputs(inputs, it.self()) instanceof Evaluation.Value value
        && value.type() == ValueType.OBJECT
        && !turn.evaluator().placedSecrets().isEmpty()) {
      Secrets.place(it.self(), turn.evaluator().placedSecrets(), value.object(), turn);
      it.given.get("usesSecrets").workedOut("the places of secrets, from the input mappings");
    }
  }

  private void become(Imported it) {
    Stage stage = it.stage;
    boolean waitsToDecide = stage == Stage.AFTER && passesAtOnce(it.element());
    if (stage == Stage.BEFORE || stage == Stage.ACTIVATING || waitsToDecide) {
      Given occurred = it.given.get("occurredWith");
      if (occurred.isAbsent()) return;
      if (it.element().type().isEvent() && !it.element().isLeftByEvents())
        turn.append(new ElementEvent.OccurrenceKept(it.key(), occurred.object()));
      else occurred.fault("Expected an event that can occur, but this element is not one");
      return;
    }
    turn.append(new ElementEvent.ElementActivated(it.place));
    boolean isHeldUp = !it.given.get("incidents").items().isEmpty();
    if (stage == Stage.TERMINATING) turn.append(new ElementEvent.ElementTerminating(it.place));
    else if (stage == Stage.COMPLETING || stage == Stage.AFTER || (stage == Stage.DONE && isHeldUp))
      turn.append(new ElementEvent.ElementCompleting(it.place));
  }

  private void fillScope(Imported scope) {
    Element element = scope.element();
    if (element instanceof CallActivity && scope.given.has("called")) {
      Imported called = in.process(scope.given.get("called"), scope);
      if (called != null) scope.inner.add(called);
    }
    if (!isScope(element)) return;
    List<Given> children = scope.given.get("children").items();
    var atJoins = new TokenImport.AtJoins();
    for (Given child : children) {
      if (in.hasRoom(1)) child(child, scope, atJoins);
      else child.skip();
    }
    tokens.install(scope, atJoins);
  }

  static boolean isScope(Element element) {
    return element instanceof Container || element instanceof CompensationThrowEvent;
  }

  private void child(Given given, Imported scope, TokenImport.AtJoins atJoins) {
    Element around = scope.element();
    Element element =
        scope.lookups.element(
            given.get("elementId"),
            each -> scope.lookups.livesIn(each, around) || around.wrapsActivity(each),
            "an element that lies directly in '%s'".formatted(around.id()));
    if (element == null) {
      given.skip();
      return;
    }
    if (around.wrapsActivity(element)) {
      wrap(given, scope, scope.model().element(element.node().scope()));
      return;
    }
    Stage stage = stageOf(given, element);
    if (element.isJoin() && (stage == Stage.BEFORE || stage == Stage.ACTIVE)) {
      atJoins.add(given, element);
    } else if (stage == Stage.AFTER && given.has("flowIds")) {
      tokens.leave(given, element, scope);
    } else {
      Place place = Elements.placeIn(scope.self(), element, turn);
      var it = new Imported(given, place, stage, scope.lookups, in);
      scope.inner.add(it);
      begin(it);
      fill(it, scope);
    }
  }

  private void wrap(Given activity, Imported adHoc, Element inner) {
    Place place = Elements.placeIn(adHoc.self(), inner, turn);
    var it = new Imported(activity, place, Stage.ACTIVE, adHoc.lookups, in);
    adHoc.inner.add(it);
    turn.append(new ElementEvent.ElementActivating(place, Cause.START, startOf(activity)));
    turn.append(new ElementEvent.ElementActivated(place));
    activity.workedOut("an element '%s' around it".formatted(inner.id()));
    var atJoins = new TokenImport.AtJoins();
    child(activity, it, atJoins);
    tokens.install(it, atJoins, List.of());
  }

  private void readEndings(Imported it) {
    Element element = it.element();
    boolean isEntered = it.stage != Stage.DONE && it.stage != Stage.AFTER;
    if (isEntered && it.given.has("listener")) {
      int listener = it.given.get("listener").integer(0, 0, element.node().listeners().size());
      turn.append(new ElementEvent.ListenerReached(it.key(), listener));
    }
    boolean isEnding = it.stage == Stage.COMPLETING || it.stage == Stage.TERMINATING;
    if (isEnding && !it.isProcess() && it.given.get("outputsMapped").flag())
      turn.append(new ElementEvent.CountDeferred(it.key()));
    if (isScope(element) && it.stage != Stage.BEFORE && isEntered) readAfterEndings(it);
    if (element instanceof Container && isEntered && it.stage != Stage.COMPLETING) interrupt(it);
    Given ending = it.given.get("endedBy");
    if (ending.isAbsent()) return;
    Element event =
        it.lookups.element(
            ending.get("elementId"),
            each -> ends(each, element),
            "an event that ends '%s'".formatted(element.id()));
    JsonObject variables = ending.get("variables").object();
    if (event != null)
      turn.append(new ElementEvent.EventTriggered(it.key(), event.index(), true, variables));
  }

  private void readAfterEndings(Imported it) {
    AfterEndings then = it.given.get("afterEndings").oneOf(it.container.possibleAfterEndings());
    if (then != null && it.stage == Stage.ACTIVATING && !turn.replays(Replayed.NO_IMPORTED_HOLDS))
      it.given.get("afterEndings").expected("none for an element that is not active yet");
    else if (then != null) turn.append(new ElementEvent.EndingsAwaited(it.key(), then));
  }

  private void interrupt(Imported it) {
    Given by = it.given.get("interruptedBy");
    if (by.isAbsent()) return;
    Element event =
        it.lookups.element(
            by.get("elementId"),
            each -> each.node().scope() == it.element().index() && interrupts(each, it),
            "an event that can interrupt '%s' in this state".formatted(it.element().id()));
    JsonObject variables = by.get("variables").object();
    if (it.self().tokensAtJoins().length > 0 || it.given.has("endedBy"))
      by.fault("Expected an interrupted scope without tokens and endedBy, but it has them");
    else if (event != null)
      turn.append(new ElementEvent.ScopeInterrupted(it.key(), event.index(), variables));
  }

  private static boolean interrupts(Element event, Imported scope) {
    boolean isBeginning = scope.stage == Stage.BEFORE || scope.stage == Stage.ACTIVATING;
    if (event.type() == ElementType.START_EVENT) return scope.stage != Stage.ACTIVE;
    return !isBeginning && scope.container.isInterruptedBy(event);
  }

  private static boolean ends(Element event, Element element) {
    if (element instanceof LinkThrowEvent link) return link.target() == event.index();
    if (element.isLeftByEvents())
      return element.node().outgoing().stream().anyMatch(flow -> flow.target() == event.index());
    return event instanceof BoundaryEvent boundary
        && element.node().boundaryEvents().contains(event.index())
        && boundary.interrupting()
        && !Lookups.isCompensationEvent(event);
  }

  /// Adds the next step for an element that is between two steps, unless an incident blocks it.
  private void goOn(Imported it) {
    boolean isHeldUp = it.incidents > 0;
    if (it.stage == Stage.AFTER) leave(it, isHeldUp);
    else if (it.stage == Stage.BEFORE && !isHeldUp)
      in.steps.add(it, StepKind.RETRY, new ResumeElement(it.key()));
    else if (it.stage == Stage.DONE && !isHeldUp)
      in.steps.add(
          it, StepKind.COMPLETE, new CompleteElement(it.key(), Scopes.results(it.self(), turn)));
  }

  /// Leaves an element whose listeners have all run. Its scope has not yet counted its completion.
  private void leave(Imported it, boolean isHeldUp) {
    turn.append(new ElementEvent.ListenerReached(it.key(), it.element().node().listeners().size()));
    boolean isCountedLater =
        isHeldUp
            || MultiInstances.isIteration(it.self())
            || AdHocSubProcesses.hasResult(it.self(), turn);
    if (isCountedLater && it.self().isCompleting())
      turn.append(new ElementEvent.CountDeferred(it.key()));
    if (!isHeldUp)
      in.steps.add(
          it, StepKind.CONTINUE_LISTENERS, new ContinueListeners(it.key(), Turn.nothing()));
  }
}
