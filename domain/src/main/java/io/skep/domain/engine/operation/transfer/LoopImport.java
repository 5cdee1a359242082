package io.skep.domain.engine.operation.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.Iterations;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcesses;
import io.skep.domain.engine.process.element.lifecycle.Completions;
import io.skep.domain.engine.process.element.lifecycle.Extraction;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.variable.VariableScope;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Installs the progress of multi-instance bodies and ad-hoc sub-processes.
final class LoopImport {
  private static final String COUNTER = "loopCounter";

  /// More items than a variable has room for.
  private static final int MAX_SIZE = 4 << 20;

  private final Installation in;
  private final Turn turn;

  /// The input collections that are known, by the keys of their bodies.
  private final Map<Long, Items> items = new HashMap<>();

  LoopImport(Installation in) {
    this.in = in;
    turn = in.turn;
  }

  /// A list with the place where each of its items ends.
  private static final class Items {
    final byte[] text;
    final int[] ends;

    Items(byte[] text) {
      this.text = text;
      ends = new int[JsonArray.size(text) + 1];
      for (int i = 1; i < ends.length; i++)
        ends[i] = ends[i - 1] + 1 + JsonArray.next(text, ends[i - 1]).length;
    }

    int size() {
      return ends.length - 1;
    }
  }

  /// Before the children of an element are installed.
  void prepare(Imported it) {
    if (it.stage == Stage.BEFORE || it.stage == Stage.ACTIVATING) return;
    if (it.element() instanceof AdHocSubProcess adHoc) prepare(it, adHoc);
    if (!(it.element() instanceof MultiInstance loop)) return;
    Given given = it.given.get("multiInstance");
    byte[] list = given.get("items").array();
    if (list == null && it.stage == Stage.ACTIVE && needsItems(given, loop)) {
      list = it.evaluated(given.get("items"), Extraction.list(it.self(), loop.items(), turn));
      if (list != null)
        given.get("items").workedOut(JsonArray.size(list) + " items, from the model");
    }
    if (list != null) items.put(it.key(), new Items(list));
  }

  private static boolean needsItems(Given given, MultiInstance loop) {
    if (given.get("readsAgain").flag() && loop.sequential()) return !given.has("size");
    int size = given.get("size").integer(-1, 0, MAX_SIZE);
    return size < 0
        || given.get("started").integer(loop.sequential() ? 0 : size, 0, MAX_SIZE) < size;
  }

  private void prepare(Imported it, AdHocSubProcess adHoc) {
    Given given = it.given.get("adHoc");
    int completed = given.get("completed").integer(0, 0, Integer.MAX_VALUE - 1);
    boolean ends = given.get("conditionMet").flag();
    var progress = new Iterations(0, 0, completed, ends, null, 0, 0, true);
    turn.append(new ElementEvent.LoopImported(it.key(), progress));
    if (it.stage != Stage.ACTIVE) return;
    if (!in.isExact) AdHocSubProcesses.describeActivities(it.self(), adHoc, turn);
    // The engine relies on it, so it is made also for an exact instance.
    if (!adHoc.results().isEmpty()) add(it, adHoc.results(), JsonArray.ofNulls(0));
  }

  /// Gives a child of a body its number, and the variables that the loop has given it.
  void place(Imported it, Imported body, JsonObject variables) {
    var loop = (MultiInstance) body.element();
    Given counter = it.given.get(COUNTER);
    int at = variables.indexOf(COUNTER);
    boolean isNumber = at >= 0 && Given.isNumber((char) variables.value(at)[0]);
    int number = counter.integer(isNumber ? Json.intValue(variables.value(at)) : 0, 1, MAX_SIZE);
    if (number < 1 || number > MAX_SIZE) {
      counter.expected("the number of its item, from 1, here or as a variable");
      return;
    }
    turn.append(new ElementEvent.IterationImported(it.key(), number - 1));
    List<String> own = List.of(loop.item(), COUNTER);
    for (int i = 0; i < variables.size(); i++)
      if (own.contains(variables.name(i)))
        Variables.setLocal(it.key(), it.place.processInstanceKey(), variables, i, turn);
    if (in.isExact) return;
    Items known = items.get(body.key());
    if (!loop.item().isEmpty() && known != null && number <= known.size())
      add(it, loop.item(), JsonArray.next(known.text, known.ends[number - 1]));
    add(it, COUNTER, Integer.toString(number).getBytes(UTF_8));
    String result = loop.resultVariable();
    if (!result.isEmpty() && variables.indexOf(result) < 0) add(it, result, Json.nullValue());
  }

  /// Sets a variable that the element lacks.
  private void add(Imported it, String name, byte[] value) {
    VariableScope there = turn.state().variables().get(it.key());
    if (there != null && there.indexOf(name) >= 0) return;
    var variable = JsonObject.of(List.of(name), List.of(value));
    Variables.setLocal(it.key(), it.place.processInstanceKey(), variable, turn);
    it.given.get("variables").workedOut("the variable '%s'".formatted(name));
  }

  /// After the children of an element are installed.
  void count(Imported it) {
    if (!(it.element() instanceof MultiInstance loop)) return;
    if (it.stage == Stage.BEFORE || it.stage == Stage.ACTIVATING) return;
    Given given = it.given.get("multiInstance");
    if (given.isAbsent() && it.stage != Stage.ACTIVE) return;
    Items known = items.remove(it.key());
    boolean readsAgain = given.get("readsAgain").flag() && loop.sequential();
    int highest = highestCounter(it, loop);
    int size = given.get("size").integer(known == null ? highest : known.size(), 0, MAX_SIZE);
    int terminated = given.get("terminated").integer(0, 0, MAX_SIZE);
    int open = (int) it.inner.stream().filter(LoopImport::isOpen).count();
    int begun = given.get("completed").integer(0, 0, MAX_SIZE) + terminated + open;
    int started = number(given.get("started"), loop.sequential() ? Math.max(highest, begun) : size);
    int completed = number(given.get("completed"), Math.max(0, started - terminated - open));
    boolean ends = given.get("conditionMet").flag();
    boolean keepsItems = started < size && !readsAgain;

    if (known != null && known.size() != size)
      given.get("size").expected(known.size() + ", the number of the items");
    else if (started > size && !readsAgain) given.get("started").expected("at most the size");
    else if (highest > started || completed + terminated + open > started)
      given.fault(
          "Expected the children, the completed and the terminated among the %d items that have begun, but they are more",
          started);
    else if (known == null && keepsItems && it.stage == Stage.ACTIVE)
      given.get("items").expected("the input collection");
    else {
      byte[] text = known != null && keepsItems ? known.text : null;
      int nextAt = known != null && keepsItems ? known.ends[started] : 0;
      turn.append(
          new ElementEvent.LoopImported(
              it.key(),
              new Iterations(
                  size, started, completed, ends, text, nextAt, terminated, readsAgain)));
      if (!in.isExact && !loop.results().isEmpty() && it.stage == Stage.ACTIVE)
        add(it, loop.results(), JsonArray.ofNulls(size));
    }
  }

  private static int number(Given given, int fallback) {
    if (given.isAbsent()) given.workedOut(fallback + ", from the children");
    return given.integer(fallback, 0, MAX_SIZE);
  }

  /// Whether a child counts neither as completed nor as terminated yet.
  private static boolean isOpen(Imported child) {
    return child.self().isActive() || !Completions.isCounted(child.self());
  }

  private static int highestCounter(Imported body, MultiInstance loop) {
    var seen = new BitSet();
    for (Imported child : body.inner) {
      int index = child.self().iterationIndex();
      if (loop.sequential() && !seen.isEmpty())
        child.given.fault("Expected one child in a sequential body, but there are more");
      else if (seen.get(index))
        child.given.get(COUNTER).fault("Expected one child for item %d, but it has two", index + 1);
      seen.set(index);
    }
    return seen.length();
  }
}
