package io.skep.domain.engine.operation.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.element.ElementCommand.ContinueLoop;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.Iterations;
import io.skep.domain.engine.process.element.lifecycle.Completions;
import io.skep.domain.engine.process.element.lifecycle.Extraction;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Exports and imports the progress of one multi-instance body.
final class MultiInstanceTransfer implements ContainerTransfer {
  private static final String COUNTER = "loopCounter";

  /// More items than a variable has room for.
  private static final int MAX_SIZE = 4 << 20;

  private final MultiInstance loop;

  /// The input collection; `null` if it is not known.
  private @Nullable Items items;

  MultiInstanceTransfer(MultiInstance loop) {
    this.loop = loop;
  }

  /// A JSON array with the end offset of each item.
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

  @Override
  public void export(Iterations progress, Members members, Members out) {
    out.members(
        "multiInstance",
        members
            .number("size", progress.size())
            .number("started", progress.started())
            .number("terminated", progress.terminated())
            .flag("readsAgain", progress.readsAgain() && loop.sequential())
            .json("items", progress.items()));
  }

  @Override
  public void beforeChildren(Imported it) {
    Given given = it.given.get("multiInstance");
    byte[] list = given.get("items").array();
    if (list == null && it.stage == Stage.ACTIVE && needsItems(given)) {
      list = it.evaluated(given.get("items"), Extraction.list(it.self(), loop.items(), it.turn));
      if (list != null)
        given.get("items").workedOut(JsonArray.size(list) + " items, from the model");
    }
    if (list != null) items = new Items(list);
  }

  private boolean needsItems(Given given) {
    if (given.get("readsAgain").flag() && loop.sequential()) return !given.has("size");
    int size = given.get("size").integer(-1, 0, MAX_SIZE);
    return size < 0
        || given.get("started").integer(loop.sequential() ? 0 : size, 0, MAX_SIZE) < size;
  }

  /// Gives a child of a body its number, and the variables that the loop has given it.
  @Override
  public void placeChild(Imported it, JsonObject variables) {
    Given counter = it.given.get(COUNTER);
    int at = variables.indexOf(COUNTER);
    boolean isNumber = at >= 0 && Given.isNumber((char) variables.value(at)[0]);
    int number = counter.integer(isNumber ? Json.intValue(variables.value(at)) : 0, 1, MAX_SIZE);
    if (number < 1 || number > MAX_SIZE) {
      counter.expected("the number of its item, from 1, here or as a variable");
      return;
    }
    it.turn.append(new ElementEvent.IterationImported(it.key(), number - 1));
    List<String> own = List.of(loop.item(), COUNTER);
    for (int i = 0; i < variables.size(); i++)
      if (own.contains(variables.name(i)))
        Variables.setLocal(it.key(), it.place.processInstanceKey(), variables, i, it.turn);
    if (it.isExact) return;
    if (!loop.item().isEmpty() && items != null && number <= items.size())
      it.addVariable(loop.item(), JsonArray.next(items.text, items.ends[number - 1]));
    it.addVariable(COUNTER, Integer.toString(number).getBytes(UTF_8));
    String result = loop.resultVariable();
    if (!result.isEmpty() && variables.indexOf(result) < 0)
      it.addVariable(result, Json.nullValue());
  }

  @Override
  public void afterChildren(Imported it) {
    Given given = it.given.get("multiInstance");
    if (given.isAbsent() && it.stage != Stage.ACTIVE) return;
    boolean readsAgain = given.get("readsAgain").flag() && loop.sequential();
    int highest = highestCounter(it);
    int size = given.get("size").integer(items == null ? highest : items.size(), 0, MAX_SIZE);
    int terminated = given.get("terminated").integer(0, 0, MAX_SIZE);
    int open = (int) it.inner.stream().filter(MultiInstanceTransfer::isOpen).count();
    int begun = given.get("completed").integer(0, 0, MAX_SIZE) + terminated + open;
    int started = number(given.get("started"), loop.sequential() ? Math.max(highest, begun) : size);
    int completed = number(given.get("completed"), Math.max(0, started - terminated - open));
    boolean ends = given.get("conditionMet").flag();
    boolean keepsItems = started < size && !readsAgain;

    if (items != null && items.size() != size)
      given.get("size").expected(items.size() + ", the number of the items");
    else if (started > size && !readsAgain) given.get("started").expected("at most the size");
    else if (highest > started || completed + terminated + open > started)
      given.fault(
          "Expected the active, completed and terminated children to be among the %d started items, but there are more",
          started);
    else if (items == null && keepsItems && it.stage == Stage.ACTIVE)
      given.get("items").expected("the input collection");
    else {
      byte[] text = items != null && keepsItems ? items.text : null;
      int nextAt = items != null && keepsItems ? items.ends[started] : 0;
      it.turn.append(
          new ElementEvent.LoopImported(
              it.key(),
              new Iterations(
                  size, started, completed, ends, text, nextAt, terminated, readsAgain)));
      if (!it.isExact && !loop.results().isEmpty() && it.stage == Stage.ACTIVE)
        it.addVariable(loop.results(), JsonArray.ofNulls(size));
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

  private int highestCounter(Imported body) {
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

  @Override
  public boolean isInterruptedBy(Element event) {
    return true;
  }

  @Override
  public boolean hasEntrySteps() {
    return false;
  }

  @Override
  public @Nullable Command readStep(Given given, StepKind kind, Imported at) {
    return kind == StepKind.CONTINUE_LOOP ? new ContinueLoop(at.key()) : null;
  }

  @Override
  public void addMissingStep(Imported it, Viability viability) {
    Iterations state = it.self().iterations();
    boolean hasItems = !loop.sequential() && state.started() < state.size();
    boolean isIdle = it.self().isEmpty() && !it.has(StepKind.COMPLETE);
    if ((hasItems || isIdle) && !state.ends() && !continues(it, viability))
      viability.add(
          it, StepKind.CONTINUE_LOOP, new ContinueLoop(it.key()), "its next item or its end");
  }

  @Override
  public boolean waitsWhenEmpty(Imported it, Viability viability) {
    return !it.self().iterations().ends() && continues(it, viability);
  }

  private static boolean continues(Imported it, Viability viability) {
    return viability.listenersAwaited(it, StepKind.CONTINUE_LOOP) > 0;
  }
}
