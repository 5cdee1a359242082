package io.skep.domain.engine.process.element.multiinstance;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Iterations;
import io.skep.domain.engine.process.element.lifecycle.Extraction;
import io.skep.domain.engine.process.variable.VariableEvent.ItemUpdated;
import io.skep.domain.engine.process.variable.VariableEvent.VariableUpdated;
import io.skep.domain.engine.process.variable.VariableScope;
import io.skep.domain.engine.process.variable.VariableSizeLimit;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.json.ChunkedArray;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import java.util.List;

/// Maintains the output collection of a multi-instance activity: a list variable of the body with
/// one position for the result of each iteration.
public final class OutputCollections {
  /// A loop with more items updates its list in place. Rewriting the list for each result would
  /// take time, records and history that grow with the square of its length.
  private static final int MAX_REWRITTEN_ITEMS = 100;

  private OutputCollections() {}

  static void begin(ElementInstance whole, MultiInstance loop, int size, Turn turn) {
    set(whole, loop, JsonArray.ofNulls(size), turn);
  }

  /// Stores the result of an iteration at its index.
  ///
  /// @return `false` if there is an incident
  static boolean add(ElementInstance self, ElementInstance whole, MultiInstance loop, Turn turn) {
    byte[] result = Extraction.any(self, loop.result(), turn);
    if (result == null) return false;
    int size = whole.iterations().size();
    boolean isItemwise = !turn.replays(Replayed.WHOLE_OUTPUT_COLLECTION);
    VariableScope variables = turn.state().variables().get(whole.key());
    if (isItemwise && (variables == null || variables.indexOf(loop.results()) < 0)) {
      begin(whole, loop, size, turn);
      variables = turn.state().variables().get(whole.key());
    }
    int at = variables.indexOf(loop.results());
    int index = self.iterationIndex();
    if (isItemwise && size > MAX_REWRITTEN_ITEMS) {
      ChunkedArray list = variables.array(at);
      if (list == null || list.size() <= index) return raiseChanged(self, loop, turn);
      ChunkedArray changed = list.with(index, result);
      if (!VariableSizeLimit.fits(self, loop.results(), changed, result, turn)) return false;
      turn.append(
          new ItemUpdated(
              variables.key(at), whole.key(), whole.processInstanceKey(), loop.results(), changed));
      return true;
    }
    byte[] list = variables.value(at);
    if (list[0] != '[' || JsonArray.size(list) <= index) return raiseChanged(self, loop, turn);
    byte[] changed = JsonArray.with(list, index, result);
    if (!VariableSizeLimit.fits(self, loop.results(), changed, turn)) return false;
    set(whole, loop, changed, turn);
    return true;
  }

  /// Writes the complete list if it was updated in place, because exporters get no records of
  /// single items. Call this for every element instance that completes or is terminated.
  public static void writeAtEnd(ElementInstance self, Turn turn) {
    if (!(self.element() instanceof MultiInstance loop)) return;
    Iterations state = self.iterations();
    if (state == null || state.size() <= MAX_REWRITTEN_ITEMS || state.completed() == 0) return;
    VariableScope variables = turn.state().variables().get(self.key());
    int at = variables == null ? -1 : variables.indexOf(loop.results());
    if (at < 0 || turn.replays(Replayed.WHOLE_OUTPUT_COLLECTION)) return;
    var list = JsonObject.of(List.of(loop.results()), List.of(variables.value(at)));
    turn.append(
        new VariableUpdated(variables.key(at), self.key(), self.processInstanceKey(), list, 0));
  }

  private static boolean raiseChanged(ElementInstance self, MultiInstance loop, Turn turn) {
    Extraction.raise(
        self,
        "Expected '%s' to be a list with a place for result %d, but it is not: it was changed, or there are more items than at the start"
            .formatted(loop.results(), self.iterationIndex() + 1),
        turn);
    return false;
  }

  private static void set(ElementInstance whole, MultiInstance loop, byte[] list, Turn turn) {
    var results = JsonObject.of(List.of(loop.results()), List.of(list));
    Variables.setLocal(whole.key(), whole.processInstanceKey(), results, turn);
  }
}
