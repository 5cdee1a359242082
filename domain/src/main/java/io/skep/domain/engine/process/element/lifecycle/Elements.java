package io.skep.domain.engine.process.element.lifecycle;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.businessid.UniqueIds;
import io.skep.domain.engine.process.camunda7.Camunda7Rules;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.rollout.RolloutCounting;
import io.skep.domain.engine.process.element.ElementCommand;
import io.skep.domain.engine.process.element.ElementCommand.*;
import io.skep.domain.engine.process.element.ElementCommand.BeginElement;
import io.skep.domain.engine.process.element.ElementEvent.*;
import io.skep.domain.engine.process.element.ElementEvent.Cause;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivated;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementState;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.adhoc.AdHocActivation;
import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.event.definition.CompensationDefinition;
import io.skep.domain.engine.process.element.gateway.InclusiveGateway;
import io.skep.domain.engine.process.element.limits.MemoryLimit;
import io.skep.domain.engine.process.element.limits.Runaways;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.element.multiinstance.MultiInstances;
import io.skep.domain.engine.process.element.multiinstance.OutputCollections;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.incident.Incidents;
import io.skep.domain.engine.process.instance.Calls;
import io.skep.domain.engine.process.instance.Instances;
import io.skep.domain.engine.process.message.CatchUpStarts;
import io.skep.domain.engine.process.message.CatchUps;
import io.skep.domain.engine.process.message.Messages;
import io.skep.domain.engine.process.trace.Traces;
import io.skep.domain.engine.process.usertask.TaskListeners;
import io.skep.domain.engine.process.variable.VariableSizeLimit;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.ValueType;
import io.skep.domain.json.JsonObject;
import java.util.List;

/// The life that all elements share: entering, leaving, scopes, tokens and flows. How they end is
/// in [Completions] and [Terminations]; what is special to an element is in its own file.
///
/// A step that fails leaves an incident and the element where it is; [ResumeElement] repeats the
/// step. So a step must have found out all that can fail before it states its first fact.
public final class Elements {
  private Elements() {}

  public static void process(ElementCommand command, Turn turn) {
    switch (command) {
      case ActivateElement(long scopeKey, int element, int flow) -> {
        ElementInstance scope = turn.state().elements().get(scopeKey);
        if (scope == null || !scope.isActive() || MemoryLimit.stops(command, scope, turn)) return;
        if (activate(scope, element, flow, turn)) checkJoins(scope, turn);
      }
      case BeginElement(long key) -> beginStopped(key, turn);
      case EnterEvent(long scopeKey, int event, JsonObject variables) -> {
        if (MemoryLimit.stops(command, turn.state().elements().get(scopeKey), turn)) return;
        Occurrences.enter(scopeKey, event, variables, turn);
        InclusiveJoin.lookAgain(scopeKey, turn);
      }
      case EnterElement enter -> {
        if (Insertions.enter(enter, turn)) InclusiveJoin.lookAgain(enter.scopeKey(), turn);
      }
      case CompleteElement(long key, JsonObject variables) ->
          Completions.complete(key, variables, turn);
      case TerminateElement(long key) -> Terminations.terminate(key, turn);
      case TerminateEmptied step -> Terminations.terminateEmptied(step, turn);
      case ResumeElement(long key) -> resume(key, /* hasInputs */ false, turn);
      case ContinueListeners(long key, JsonObject variables) ->
          ExecutionListeners.goOn(key, variables, turn);
      case ContinueLoop(long key) -> {
        if (!MemoryLimit.stops(command, turn.state().elements().get(key), turn))
          MultiInstances.goOn(key, turn);
      }
      // The engine itself takes up what was left.
      case ContinueFollowUps _ -> {}
    }
  }

  private static void checkJoins(ElementInstance scope, Turn turn) {
    if (!scope.definition().model().inclusiveJoins().isEmpty()
        || scope.element() instanceof AdHocActivation) InclusiveJoin.lookAgain(scope.key(), turn);
  }

  /// Continues a token that a pause has stopped. In an interrupted scope it ends in this step, like
  /// a token that is still on its way.
  private static void beginStopped(long key, Turn turn) {
    ElementInstance self = turn.state().elements().get(key);
    if (self == null || self.state() != ElementState.ACTIVATING) return;
    ElementInstance scope = turn.state().elements().get(self.scopeKey());
    if (scope.isInterrupted()) Terminations.terminate(key, turn);
    else if (!isDoomed(self, turn)) begin(self, turn);
    if (!turn.hasFollowUp(
        step -> step instanceof BeginElement(long next) && isIn(scope, next, turn)))
      checkJoins(scope, turn);
  }

  private static boolean isIn(ElementInstance scope, long key, Turn turn) {
    ElementInstance at = turn.state().elements().get(key);
    return at != null && at.scopeKey() == scope.key();
  }

  /// Does the first step of an element instance that a token has just created.
  ///
  /// @return `false` if a pause stops the token there
  static boolean beginUnlessStopped(long key, Turn turn) {
    ElementInstance self = turn.state().elements().get(key);
    if (turn.stopsBefore(self)) return false;
    begin(self, turn);
    return true;
  }

  /// @return `false` if a pause stops the token at the element
  private static boolean activate(ElementInstance scope, int index, int flow, Turn turn) {
    Element element = scope.definition().model().element(index);
    if (scope.isInterrupted()) {
      // What waited at joins is gone already.
      if (!element.isJoin()) Scopes.dropToken(scope.key(), turn);
      return true;
    }
    // The previous element has triggered an event whose termination of this scope comes next. An
    // element that was entered meanwhile would apply its output parameters.
    if (Camunda7Rules.applyTo(scope, turn) && !Subscriptions.goesOn(scope, turn)) return true;
    Cause cause = flow == ActivateElement.START ? Scopes.causeOfFirst(scope) : Cause.TOKEN;
    if (flow >= 0 && element.isJoin()) {
      List<Flow> spent = tokensFor(element, scope, turn);
      if (spent == null) return true;
      turn.append(new TokensSpent(scope.key(), spent));
      cause = Cause.JOIN;
    }
    Place place = placeIn(scope, element, turn);
    turn.append(new ElementActivating(place, cause, turn.startTimeMs()));
    return beginUnlessStopped(place.key(), turn);
  }

  /// Goes on behind a join whose tokens are spent.
  public static void join(ElementInstance scope, Element join, Turn turn) {
    enter(placeIn(scope, join, turn), Cause.JOIN, turn);
  }

  /// The flows whose tokens a join uses up now, `null` if it has to wait.
  private static List<Flow> tokensFor(Element join, ElementInstance scope, Turn turn) {
    if (join instanceof InclusiveGateway) return InclusiveJoin.ready(join, scope, turn);
    List<Flow> incoming = join.node().incoming();
    for (Flow flow : incoming) if (scope.tokensOn(flow) == 0) return null;
    return incoming;
  }

  public static Place placeIn(ElementInstance scope, Element element, Turn turn) {
    return new Place(
        turn.nextKey(), scope.processInstanceKey(), scope.key(), scope.definition(), element);
  }

  /// Makes a process instance that begins with a start event that has occurred.
  ///
  /// @param startEvent index of the start event
  /// @param variables what came with the event
  public static void enterProcess(
      long key, ProcessDefinition definition, int startEvent, JsonObject variables, Turn turn) {
    enterProcess(key, definition, startEvent, variables, InstanceDetails.NONE, turn);
  }

  /// The same for an instance with details.
  public static void enterProcess(
      long key,
      ProcessDefinition definition,
      int startEvent,
      JsonObject variables,
      InstanceDetails details,
      Turn turn) {
    Container root = definition.model().root();
    var place = new Place(key, key, 0, definition, root);
    turn.inputs().startEventOccurs(place, startEvent, variables);
    if (!root.handlers().isEmpty() || ExecutionListeners.hearStart(root)) {
      Scopes.enter(place, Cause.START, startEvent, variables, details, turn);
      return;
    }
    turn.append(new ElementActivating(place, Cause.START, turn.startTimeMs()));
    started(key, details, turn);
    turn.append(new ElementActivated(place));
    turn.then(new EnterEvent(key, startEvent, variables));
  }

  /// Makes a process instance for a call activity.
  ///
  /// @param variables of the process instance
  public static void call(
      ElementInstance caller,
      ProcessDefinition selected,
      JsonObject variables,
      InstanceDetails details,
      Turn turn) {
    ProcessDefinition called = turn.evaluator().toCall(selected, turn);
    long key = turn.nextKey();
    int depth = turn.state().elements().get(caller.processInstanceKey()).callDepth() + 1;
    turn.append(
        new ElementActivating(
            new Place(key, key, 0, called, called.model().root()),
            Cause.START,
            turn.startTimeMs()));
    turn.append(new ProcessCalled(caller.key(), key, depth));
    started(key, details, turn);
    Variables.setLocal(key, key, variables, turn);
    CatchUpStarts.onCall(key, turn);
    begin(turn.state().elements().get(key), turn);
  }

  /// Makes a process instance that begins with its none start event.
  public static void enterProcess(Place place, InstanceDetails details, Turn turn) {
    turn.append(new ElementActivating(place, Cause.START, turn.startTimeMs()));
    started(place.key(), details, turn);
    beginScope(place.key(), turn);
  }

  /// Does the first step of a scope that was made just now. One command may start many process
  /// instances, and a bug in one of them must not undo the others.
  static void beginScope(long key, Turn turn) {
    if (turn.isIsolating()) turn.then(new ResumeElement(key));
    else begin(turn.state().elements().get(key), turn);
  }

  /// Like [#give], for an instance that starts here. Unlike an import, it counts for a rollout.
  static void started(long processInstanceKey, InstanceDetails details, Turn turn) {
    give(processInstanceKey, details, turn);
    RolloutCounting.started(processInstanceKey, turn);
  }

  /// Gives its details and its trace to a process instance that was made just now.
  public static void give(long processInstanceKey, InstanceDetails details, Turn turn) {
    if (details != InstanceDetails.NONE) turn.append(new DetailsGiven(processInstanceKey, details));
    if (turn.isTracing()) Traces.begin(processInstanceKey, turn);
  }

  /// Makes an instance of an element and does the first step.
  public static void enter(Place place, Cause cause, Turn turn) {
    turn.append(new ElementActivating(place, cause, turn.startTimeMs()));
    begin(turn.state().elements().get(place.key()), turn);
  }

  /// Does the first step of an instance that is there.
  public static void begin(ElementInstance self, Turn turn) {
    if (!InputMappings.applyTo(self) || InputMappings.apply(self, turn)) afterInputs(self, turn);
  }

  private static void afterInputs(ElementInstance self, Turn turn) {
    Node node = self.element().node();
    boolean waits = !node.listeners().isEmpty() && ExecutionListeners.begin(self, turn);
    if (!waits) arrive(turn.state().elements().get(self.key()), turn);
  }

  /// Whoever listens to the beginning of an element has been told.
  static void arrive(ElementInstance self, Turn turn) {
    if (self.occurredWith() == null) self.element().enter(self, turn);
    else Occurrences.goOn(self, self.occurredWith(), turn);
  }

  /// The element is in place.
  public static void activated(ElementInstance self, Turn turn) {
    turn.append(new ElementActivated(self.place()));
  }

  /// Ends an instance whose step is done, and takes its outgoing flows.
  static void leave(ElementInstance self, Turn turn) {
    if (self.scopeKey() == 0) {
      JsonObject result = self.callerKey() == 0 ? Turn.nothing() : Calls.result(self, turn);
      if (result == null) return;
      CatchUps.abort(self, turn);
      Instances.giveResult(self, turn);
      if (self.details().isCounted()) UniqueIds.release(self, turn);
      Messages.release(self.key(), turn);
      completeInstance(self, result, turn);
      return;
    }
    OutputCollections.writeAtEnd(self, turn);
    turn.append(new ElementCompleted(self.place()));
    if (EarlyEnds.follow(self, turn)) return;
    if (self.endedBy() >= 0) {
      turn.then(new EnterEvent(self.scopeKey(), self.endedBy(), self.endedWith()));
      return;
    }
    if (self.element() instanceof BoundaryEvent event
        && event.event() instanceof CompensationDefinition(int handler)) {
      Scopes.occur(self.scopeKey(), handler, Turn.nothing(), turn);
      return;
    }
    if (self.element().endsScope()) {
      Endings.interrupt(self.scopeKey(), self.element().index(), Turn.nothing(), turn);
      return;
    }
    List<Flow> outgoing = self.element().node().outgoing();
    for (int i = 0; i < outgoing.size(); i++) take(outgoing.get(i), self.place(), turn);
    if (outgoing.isEmpty()) Scopes.left(self.scopeKey(), turn);
  }

  private static void completeInstance(ElementInstance self, JsonObject result, Turn turn) {
    long callerKey = self.callerKey();
    if (callerKey == 0) {
      turn.append(new ElementCompleted(self.place()));
      return;
    }
    turn.append(new CalledProcessEnded(callerKey));
    turn.append(new ElementCompleted(self.place()));
    // Somebody may have ended the call activity, which waits for this to end.
    boolean isEnding = turn.state().elements().get(callerKey).state() == ElementState.TERMINATING;
    if (isEnding) Terminations.terminated(callerKey, turn);
    else turn.then(new CompleteElement(callerKey, result));
  }

  static void take(Flow flow, Place from, Turn turn) {
    boolean counted = from.definition().model().element(flow.target()).isJoin();
    turn.append(new FlowTaken(turn.nextKey(), from, flow, counted));
    turn.then(new ActivateElement(from.scopeKey(), flow.target(), flow.index()));
  }

  /// Goes through an element in one step, leaving it over one of its flows.
  public static void passOver(ElementInstance self, Flow flow, Turn turn) {
    passThrough(self, turn);
    if (!EarlyEnds.follow(self, turn)) take(flow, self.place(), turn);
  }

  /// Goes through an element in one step, leaving it over some of its flows.
  public static void passOver(ElementInstance self, List<Flow> flows, Turn turn) {
    passThrough(self, turn);
    if (EarlyEnds.follow(self, turn)) return;
    for (int i = 0; i < flows.size(); i++) take(flows.get(i), self.place(), turn);
  }

  /// Goes through an element in one step, leaving it over all of its flows.
  public static void passOverAll(ElementInstance self, Turn turn) {
    activated(self, turn);
    turn.append(new ElementCompleting(self.place()));
    leave(self, turn);
  }

  private static void passThrough(ElementInstance self, Turn turn) {
    activated(self, turn);
    turn.append(new ElementCompleting(self.place()));
    turn.append(new ElementCompleted(self.place()));
  }

  /// Whether it is about to be terminated: an event has interrupted it, or its scope is being
  /// terminated or cleared. Then its own termination comes, perhaps in a later turn if there are
  /// many, and until then it must not leave: the scope ends with the last child that is terminated.
  public static boolean isDoomed(ElementInstance self, Turn turn) {
    if (self.endedBy() >= 0 && !self.element().isLeftByEvents()) return true;
    if (self.isEmptied()) return true;
    if (self.scopeKey() == 0) return false;
    ElementInstance scope = turn.state().elements().get(self.scopeKey());
    return scope.isTerminating() || scope.isInterrupted();
  }

  /// Repeats the step that failed, without the input mappings, which were applied just now.
  public static void resumeAfterInputs(long key, Turn turn) {
    resume(key, /* hasInputs */ true, turn);
  }

  private static void resume(long key, boolean hasInputs, Turn turn) {
    ElementInstance self = turn.state().elements().get(key);
    if (self == null) return;
    if (Runaways.release(self, turn)) {
      // Cancellation ends the incident that stopped the instance, so this one may be a listener's.
      if (self.isTerminating() && !turn.replays(Replayed.STOPPED_CANCEL_LISTENERS))
        ExecutionListeners.resumeCancel(turn.state().elements().get(key), turn);
      return;
    }
    if (self.state() == ElementState.TERMINATING) {
      if (self.scopeKey() == 0) ExecutionListeners.resumeCancel(self, turn);
      else TaskListeners.resume(self, turn);
    }
    if (isDoomed(self, turn)) return;
    if (self.isActive() && DeferredEvents.resume(self, turn)) return;
    if (self.isActive()) {
      boolean hasOwnSteps = self.element().hasOwnSteps();
      // Incidents from before deferred events were remembered.
      if (!self.isInterrupted() && !DeferredEvents.exist(self))
        Subscriptions.openMissing(self, !hasOwnSteps, turn);
      if (!hasOwnSteps) return;
      self = turn.state().elements().get(key);
    }
    if (self.state() == ElementState.ACTIVATING) resumeBeginning(self, hasInputs, turn);
    else if (self.state() == ElementState.COMPLETING) Completions.resume(self, turn);
    else if (self.element().hasOwnSteps()) self.element().resume(self, turn);
  }

  private static void resumeBeginning(ElementInstance self, boolean hasInputs, Turn turn) {
    if (ExecutionListeners.areAllTold(self)) arrive(self, turn);
    else if (hasInputs) afterInputs(self, turn);
    else begin(self, turn);
  }

  /// What mappings have given, `null` if there is an incident.
  static JsonObject variablesOf(
      Evaluation evaluation,
      io.skep.domain.expression.Expression mapping,
      ElementInstance self,
      Turn turn) {
    if (evaluation instanceof Evaluation.Value value && value.type() == ValueType.OBJECT) {
      JsonObject variables = value.object();
      return VariableSizeLimit.fit(self, variables, turn) ? variables : null;
    }
    Incidents.raise(
        self,
        IncidentType.IO_MAPPING_ERROR,
        Incidents.describe(mapping, evaluation, ValueType.OBJECT),
        turn);
    return null;
  }
}
