package io.skep.domain.engine.process.element.multiinstance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.camunda7.Camunda7Rules;
import io.skep.domain.engine.process.camunda7.Camunda7Variables;
import io.skep.domain.engine.process.element.ElementCommand.ContinueLoop;
import io.skep.domain.engine.process.element.ElementEvent.Cause;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivating;
import io.skep.domain.engine.process.element.ElementEvent.IterationEnding;
import io.skep.domain.engine.process.element.ElementEvent.IterationStarted;
import io.skep.domain.engine.process.element.ElementEvent.IterationTerminated;
import io.skep.domain.engine.process.element.ElementEvent.LoopStarted;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Iterations;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.lifecycle.Completions;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.lifecycle.Endings;
import io.skep.domain.engine.process.element.lifecycle.Extraction;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;

/// Runs multi-instance activities: starts iterations, collects results, and completes the body.
public final class MultiInstances {
  /// The local variable that numbers the iterations, starting at 1.
  public static final String LOOP_COUNTER = "loopCounter";

  private MultiInstances() {}

  /// Enters the multi-instance body: evaluates the input collection and starts the first iteration.
  static void begin(ElementInstance self, MultiInstance loop, Turn turn) {
    byte[] items = Extraction.list(self, loop.items(), turn);
    if (items == null || !Subscriptions.open(self, turn)) return;
    Elements.activated(self, turn);
    int size = JsonArray.size(items);
    boolean keeps = !loop.sequential() || !turn.replays(Replayed.REREAD_INPUT_COLLECTION);
    turn.append(new LoopStarted(self.key(), size, keeps ? items : null));
    if (!loop.results().isEmpty()) OutputCollections.begin(self, loop, size, turn);
    goOn(self.key(), turn);
  }

  /// Starts the next iteration, or completes the body if none is left or running. Starts only one
  /// per step, so that the steps of other iterations can run in between.
  public static void goOn(long key, Turn turn) {
    ElementInstance self = turn.state().elements().get(key);
    if (self == null || !self.isActive() || self.isInterrupted()) return;
    var loop = (MultiInstance) self.element();
    Iterations state = self.iterations();
    if (state.ends()) return;
    if (loop.sequential() && !self.isEmpty()) return;
    if (loop.sequential() && state.readsAgain()) {
      startNextInSequence(self, loop, state, turn);
    } else if (state.started() < state.size()) {
      start(self, loop, state.started(), JsonArray.next(state.items(), state.nextAt()), turn);
      if (!loop.sequential()) turn.then(new ContinueLoop(key));
    } else if (self.isEmpty()) {
      loop.completeScope(self, turn);
    }
  }

  /// Continues the body after an iteration has ended.
  static void left(ElementInstance whole, Turn turn) {
    Iterations state = whole.iterations();
    if (state.ends())
      Endings.interrupt(
          whole.key(), ((MultiInstance) whole.element()).inner(), Turn.nothing(), turn);
    else if (state.items() == null || ((MultiInstance) whole.element()).sequential())
      goOn(whole.key(), turn);
  }

  /// Counts an iteration that was terminated while the others continue.
  static void lose(ElementInstance ended, Turn turn) {
    if (Completions.isCounted(ended)) return;
    // A body that a modification has created has no counters.
    if (turn.state().elements().get(ended.scopeKey()).iterations() != null)
      turn.append(new IterationTerminated(ended.scopeKey()));
  }

  /// Evaluates the list again for each iteration, so items that were added meanwhile also run.
  private static void startNextInSequence(
      ElementInstance self, MultiInstance loop, Iterations state, Turn turn) {
    byte[] items = Extraction.list(self, loop.items(), turn);
    if (items == null) return;
    int next = state.started();
    int size = JsonArray.size(items);
    if (next < size) {
      start(self, loop, next, JsonArray.next(items, JsonArray.endOf(items, next - 1)), turn);
    } else if (next == size) {
      loop.completeScope(self, turn);
    } else {
      Extraction.raise(
          self,
          "Expected '%s' to have %d items or more, as so many were run, but it has %d"
              .formatted(loop.items().text(), next, size),
          turn);
    }
  }

  private static void start(
      ElementInstance self, MultiInstance loop, int index, byte[] item, Turn turn) {
    Element inner = self.definition().model().element(loop.inner());
    Place place = Elements.placeIn(self, inner, turn);
    turn.append(new ElementActivating(place, Cause.START, turn.startTimeMs()));
    int nextAt = self.iterations().nextAt() + 1 + item.length;
    turn.append(new IterationStarted(self.key(), place.key(), index, nextAt));
    var variables = new JsonObject.Builder();
    if (!loop.item().isEmpty()) variables.append(loop.item(), item);
    if (!variables.has(LOOP_COUNTER))
      variables.append(LOOP_COUNTER, Integer.toString(index + 1).getBytes(ISO_8859_1));
    if (keepsResult(loop) && !variables.has(loop.resultVariable()))
      variables.append(loop.resultVariable(), Json.nullValue());
    Variables.setLocal(place.key(), place.processInstanceKey(), variables.build(), turn);
    Elements.begin(turn.state().elements().get(place.key()), turn);
  }

  /// Whether each iteration has a local variable for its result.
  private static boolean keepsResult(MultiInstance loop) {
    return !loop.resultVariable().isEmpty();
  }

  /// Whether an element instance is an iteration of a multi-instance activity.
  public static boolean isIteration(ElementInstance self) {
    int scope = self.element().node().scope();
    return scope > 0 && self.definition().model().element(scope) instanceof MultiInstance;
  }

  /// Collects the result of an iteration that is about to end, and evaluates the completion
  /// condition.
  ///
  /// @return `false` if there is an incident
  public static boolean collect(ElementInstance self, Turn turn) {
    ElementInstance whole = turn.state().elements().get(self.scopeKey());
    var loop = (MultiInstance) whole.element();
    if (loop.result() != null && !OutputCollections.add(self, whole, loop, turn)) return false;
    boolean ends = false;
    if (loop.completion() != null) {
      JsonObject more = counts(whole);
      if (Camunda7Rules.applyTo(self, turn))
        more = Camunda7Variables.forCompletionCondition(self, loop.item(), more, turn);
      Boolean holds = Extraction.condition(self, self.key(), loop.completion(), more, turn);
      if (holds == null) return false;
      ends = holds;
    }
    turn.append(new IterationEnding(whole.key(), ends));
    return true;
  }

  /// The counters that a completion condition can read. The ending iteration counts as completed.
  private static JsonObject counts(ElementInstance whole) {
    Iterations state = whole.iterations();
    int completed = state.completed() + 1;
    int size = state.size();
    return new JsonObject.Builder()
        .append("numberOfInstances", number(size))
        .append("numberOfActiveInstances", number(state.started() - completed - state.terminated()))
        .append("numberOfCompletedInstances", number(completed))
        .append("numberOfTerminatedInstances", number(state.terminated()))
        .build();
  }

  private static byte[] number(int value) {
    return Integer.toString(value).getBytes(ISO_8859_1);
  }
}
