package io.skep.domain.engine.process.element.adhoc;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.condition.Conditions;
import io.skep.domain.engine.process.element.AfterEndings;
import io.skep.domain.engine.process.element.ElementCommand.ActivateElement;
import io.skep.domain.engine.process.element.ElementEvent.Cause;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivated;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivating;
import io.skep.domain.engine.process.element.ElementEvent.IterationEnding;
import io.skep.domain.engine.process.element.ElementEvent.LoopStarted;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ActivateActivities;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ContinueAdHoc;
import io.skep.domain.engine.process.element.container.EventSubProcess;
import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.lifecycle.Endings;
import io.skep.domain.engine.process.element.lifecycle.Extraction;
import io.skep.domain.engine.process.element.lifecycle.Scopes;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.engine.process.job.Jobs;
import io.skep.domain.engine.process.queue.Delays;
import io.skep.domain.engine.process.variable.VariableScope;
import io.skep.domain.engine.process.variable.VariableSizeLimit;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.expression.Expression;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Runs ad-hoc sub-processes: activates activities, collects results, and completes the
/// sub-process.
public final class AdHocSubProcesses {
  private static final String ACTIVITIES = "adHocSubProcessElements";

  private AdHocSubProcesses() {}

  public static void process(AdHocCommand command, Turn turn) {
    switch (command) {
      case ActivateActivities activate -> activate(activate, turn);
      case ContinueAdHoc(long key, JobResult result) -> AdHocJobs.goOn(key, result, turn);
    }
  }

  /// Enters the sub-process, and starts its initial activities or creates its worker's job.
  static void begin(ElementInstance self, AdHocSubProcess adHoc, Turn turn) {
    describeActivities(self, adHoc, turn);
    List<Element> first = first(self, adHoc, turn);
    if (first == null) return;
    Jobs.Offer offer = adHoc.work() == null ? null : Jobs.offer(self, adHoc.work(), turn);
    if ((adHoc.work() != null && offer == null) || !Subscriptions.open(self, turn)) return;
    Elements.activated(self, turn);
    count(self, adHoc, turn);
    if (offer != null) Jobs.create(self, offer, turn);
    for (Element each : first) Scopes.occur(self.key(), each.index(), Turn.nothing(), turn);
  }

  /// Initializes the sub-process without starting any activity.
  static void prepare(ElementInstance self, AdHocSubProcess adHoc, Turn turn) {
    describeActivities(self, adHoc, turn);
    count(self, adHoc, turn);
  }

  public static void describeActivities(ElementInstance self, AdHocSubProcess adHoc, Turn turn) {
    boolean hasPaths = !turn.replays(Replayed.SHORT_AD_HOC_PARAMETERS);
    setLocal(self, ACTIVITIES, hasPaths ? adHoc.activities() : adHoc.formerActivities(), turn);
  }

  private static void count(ElementInstance self, AdHocSubProcess adHoc, Turn turn) {
    turn.append(new LoopStarted(self.key(), 0, null));
    if (!adHoc.results().isEmpty()) setLocal(self, adHoc.results(), JsonArray.ofNulls(0), turn);
  }

  private static void setLocal(ElementInstance self, String name, byte[] value, Turn turn) {
    var variable = JsonObject.of(List.of(name), List.of(value));
    Variables.setLocal(self.key(), self.processInstanceKey(), variable, turn);
  }

  /// The activities that start immediately; `null` if evaluating them raised an incident.
  private static @Nullable List<Element> first(
      ElementInstance self, AdHocSubProcess adHoc, Turn turn) {
    if (adHoc.first() == null) return List.of();
    byte[] list = Extraction.list(self, adHoc.first(), turn);
    if (list == null) return null;
    List<String> ids = JsonArray.texts(list);
    if (ids == null) {
      Extraction.raise(
          self,
          "Expected '%s' to be a list of strings, the ids of activities in '%s', but there is something else in it"
              .formatted(adHoc.first().text(), adHoc.id()),
          turn);
      return null;
    }
    var found = new ArrayList<Element>(ids.size());
    for (String id : ids) {
      Element activity = findFirst(self, id, turn);
      if (activity == null) {
        Extraction.raise(self, describeUnknown(adHoc, id), turn);
        return null;
      }
      found.add(activity);
    }
    return Collections.unmodifiableList(found);
  }

  private static String describeUnknown(AdHocSubProcess adHoc, String id) {
    return "Expected an element '%s' that can be activated in ad-hoc sub-process '%s', but there is none"
        .formatted(id, adHoc.id());
  }

  /// The activity with an ID if it can be activated, else `null`. It must have no incoming flow and
  /// must not be a compensation handler.
  static @Nullable Element findFirst(ElementInstance self, String id, Turn turn) {
    Element activity = find(self, id);
    if (activity == null || !activity.node().incoming().isEmpty()) return null;
    return self.definition().model().isCompensationHandler(activity.index()) ? null : activity;
  }

  /// The activity with an id, `null` if there is none.
  public static @Nullable Element find(ElementInstance self, String id) {
    int inner = ((AdHocSubProcess) self.element()).inner();
    for (Element element : self.definition().model().elements()) {
      boolean isInside = element.node().scope() == inner;
      if (isInside && element.id().equals(id) && !(element instanceof BoundaryEvent))
        return element;
    }
    return null;
  }

  private static void activate(ActivateActivities command, Turn turn) {
    long key = command.elementInstanceKey();
    ElementInstance self = turn.sender().visible(turn.state().elements().get(key));
    if (self == null || !(self.element() instanceof AdHocSubProcess adHoc)) {
      turn.reject(
          Rejection.Reason.NOT_FOUND,
          "Expected to activate activities of an ad-hoc sub-process with key '%d', but there is no such ad-hoc sub-process"
              .formatted(key));
      return;
    }
    if (!self.isActive() || !Subscriptions.goesOn(self, turn) || self.iterations().ends()) {
      turn.reject(
          Rejection.Reason.INVALID_STATE,
          "Expected to activate activities of ad-hoc sub-process with key '%d', but it is not active"
              .formatted(key));
      return;
    }
    var found = new ArrayList<Element>(command.activities().size());
    for (Activity activity : command.activities()) {
      Element element = findFirst(self, activity.elementId(), turn);
      if (element == null) {
        turn.reject(Rejection.Reason.NOT_FOUND, describeUnknown(adHoc, activity.elementId()));
        return;
      }
      found.add(element);
    }
    turn.answer(new Answer.Done(key));
    if (Delays.isBehind(self, turn)) {
      turn.then(command);
      return;
    }
    if (command.endsRest()) endRest(key, turn);
    for (int i = 0; i < found.size(); i++)
      Scopes.occur(key, found.get(i).index(), command.activities().get(i).variables(), turn);
  }

  /// Terminates the active activities, so that others can replace them.
  static void endRest(long key, Turn turn) {
    if (turn.state().elements().get(key).hasChildren())
      Endings.await(key, AfterEndings.CONTINUE, turn);
    Scopes.terminateChildren(key, turn);
  }

  /// Starts an activity in a new [AdHocActivation].
  public static void start(
      ElementInstance self, Element activity, JsonObject variables, Turn turn) {
    int inner = activity.node().scope();
    Element activation = self.definition().model().element(inner);
    Place place = Elements.placeIn(self, activation, turn);
    turn.append(new ElementActivating(place, Cause.TOKEN, turn.startTimeMs()));
    Variables.setLocal(place.key(), place.processInstanceKey(), variables, turn);
    turn.append(new ElementActivated(place));
    turn.then(new ActivateElement(place.key(), activity.index(), ActivateElement.START));
  }

  /// Whether an instance adds a result to an ad-hoc sub-process around it when it completes.
  public static boolean hasResult(ElementInstance self, Turn turn) {
    if (self.element() instanceof AdHocActivation) return true;
    return self.element() instanceof EventSubProcess
        && !turn.replays(Replayed.PARTIAL_AD_HOC_RESULTS)
        && turn.state().elements().get(self.scopeKey()).element() instanceof AdHocSubProcess;
  }

  /// Collects the result of an activity that is about to end, and evaluates the completion
  /// condition.
  ///
  /// @return `false` if there is an incident
  public static boolean collect(ElementInstance self, Turn turn) {
    ElementInstance whole = turn.state().elements().get(self.scopeKey());
    var adHoc = (AdHocSubProcess) whole.element();
    JsonObject results = Turn.nothing();
    if (adHoc.result() != null) {
      byte[] list = withResult(self, whole, adHoc, turn);
      if (list == null || !VariableSizeLimit.fits(self, adHoc.results(), list, turn)) return false;
      results = JsonObject.of(List.of(adHoc.results()), List.of(list));
    }
    boolean ends = false;
    boolean isDone = whole.iterations().ends() && !turn.replays(Replayed.PARTIAL_AD_HOC_RESULTS);
    if (adHoc.completion() != null && !isDone) {
      // The condition belongs to the sub-process, so it does not see the activity's variables.
      Boolean holds = Extraction.condition(self, whole.key(), adHoc.completion(), results, turn);
      if (holds == null) return false;
      ends = holds;
    }
    Variables.setLocal(whole.key(), whole.processInstanceKey(), results, turn);
    turn.append(new IterationEnding(whole.key(), ends));
    return true;
  }

  private static byte @Nullable [] withResult(
      ElementInstance self, ElementInstance whole, AdHocSubProcess adHoc, Turn turn) {
    byte[] result = Extraction.any(self, adHoc.result(), turn);
    if (result == null) return null;
    VariableScope variables = turn.state().variables().get(whole.key());
    byte[] list = variables.value(variables.indexOf(adHoc.results()));
    if (list[0] == '[') return JsonArray.append(list, result);
    Extraction.raise(
        self,
        "Expected '%s' to be a list to which results are added, but somebody has changed it"
            .formatted(adHoc.results()),
        turn);
    return null;
  }

  /// Decides, after a child has ended, whether to terminate the rest, ask the worker, or complete.
  public static void left(ElementInstance whole, AdHocSubProcess adHoc, Turn turn) {
    boolean ends = whole.iterations().ends();
    if (ends && (adHoc.endsRest() || AdHocJoins.waitInVain(whole, turn)))
      Endings.interrupt(whole.key(), adHoc.inner(), Turn.nothing(), turn);
    else if (adHoc.work() != null && !ends) AdHocJobs.ask(whole, adHoc, turn);
    else if (whole.isEmpty() && (ends || adHoc.completion() == null))
      adHoc.completeScope(whole, turn);
  }

  /// Handles the termination of a child. If it was the last one, the completion condition decides
  /// as after any other end. A condition that cannot be evaluated counts as false.
  static void lose(ElementInstance whole, Turn turn) {
    Expression completion = ((AdHocSubProcess) whole.element()).completion();
    if (completion != null
        && whole.isEmpty()
        && !whole.iterations().ends()
        && Conditions.isTrue(turn.evaluate(completion, whole.key())))
      turn.append(new IterationEnding(whole.key(), true));
    goOnIfIdle(turn.state().elements().get(whole.key()), turn);
  }

  /// Continues after a child has stopped without a result. If nothing else can move, the
  /// sub-process completes or asks its worker, unless the worker already has a job.
  static void goOnIfIdle(ElementInstance whole, Turn turn) {
    if (!whole.isActive() || whole.isInterrupted() || Elements.isDoomed(whole, turn)) return;
    if (!whole.isEmpty() && !AdHocJoins.waitInVain(whole, turn)) return;
    if (whole.part(PartKind.JOB) == 0) left(whole, (AdHocSubProcess) whole.element(), turn);
  }

  /// Starts an interrupting event sub-process, which is the last child to run.
  static void takeOver(ElementInstance whole, int handler, JsonObject variables, Turn turn) {
    long asked = whole.part(PartKind.JOB);
    if (asked != 0) Jobs.cancel(asked, turn);
    turn.append(new IterationEnding(whole.key(), true));
    Scopes.occur(whole.key(), handler, variables, turn);
  }
}
