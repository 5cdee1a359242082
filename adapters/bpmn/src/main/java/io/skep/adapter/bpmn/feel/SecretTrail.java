package io.skep.adapter.bpmn.feel;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.process.job.secret.SecretPlace;
import io.skep.domain.engine.process.job.secret.SecretReferences;
import io.skep.domain.engine.process.job.secret.SecretSlot;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValContext;
import org.camunda.feel.syntaxtree.ValList;
import org.camunda.feel.syntaxtree.ValString;
import org.jspecify.annotations.Nullable;
import scala.collection.immutable.Vector;
import scala.collection.immutable.VectorBuilder;

/// Follows references to secrets through one evaluation, to their places in its value.
///
/// A text counts as having a reference by its identity, not by its content: only the texts that
/// [#reference] and [#marked] make do, and what is joined from them. So no variable can pass for
/// one, whatever it says.
public final class SecretTrail {
  /// The variable below which secrets and cluster variables are.
  public static final String ROOT = "camunda";

  private final Budget budget;

  /// Positions are in characters. Only ever looked up, so its order does not matter.
  private final IdentityHashMap<ValString, List<SecretSlot>> marks = new IdentityHashMap<>();

  private final List<SecretPlace> places = new ArrayList<>();
  private int references;
  private String lastName = "";
  private @Nullable String problem;

  SecretTrail(Budget budget) {
    this.budget = budget;
  }

  /// The value of `camunda.secrets.NAME`.
  Val reference(String name) {
    String text = SecretReferences.PREFIX + name;
    references++;
    lastName = name;
    return mark(text, List.of(new SecretSlot(name, 0, text.length())));
  }

  /// A copy of a cluster variable's value, or of a part of it, whose references count.
  Val marked(Val value) {
    budget.weigh(value);
    Val copy = copy(value);
    List<SecretSlot> slots = copy instanceof ValString text ? marks.get(text) : null;
    if (slots != null) {
      references++;
      lastName = slots.getFirst().name();
    }
    return copy;
  }

  private Val copy(Val value) {
    budget.spend(1);
    return switch (value) {
      case ValString text -> {
        List<SecretSlot> slots = SecretReferences.within(text.value());
        yield slots.isEmpty() ? text : mark(text.value(), slots);
      }
      case ValList list -> {
        var items = new VectorBuilder<Val>();
        for (var each = list.itemsAsSeq().iterator(); each.hasNext(); )
          items.addOne(copy(each.next()));
        Vector<Val> vector = items.result();
        yield new ValList(vector);
      }
      case ValContext context -> {
        var entries = new LinkedHashMap<String, Object>();
        ContextEntries.forEach(
            context.context(), (name, entry) -> entries.put(name, copyOfEntry(entry)));
        yield Assignments.context(entries);
      }
      default -> value;
    };
  }

  /// What has no reference stays the JSON that it is.
  private Object copyOfEntry(Object entry) {
    if (entry instanceof JsonText text
        && !new String(text.json(), UTF_8).contains(SecretReferences.PREFIX)) return entry;
    return copy(Evaluator.VALUES.toVal(entry));
  }

  private ValString mark(String text, List<SecretSlot> slots) {
    var marked = new ValString(text);
    keep(marked, slots);
    return marked;
  }

  /// The marks keep a text in memory that the evaluation may have let go, so it costs steps.
  private void keep(ValString text, List<SecretSlot> slots) {
    budget.spend(100 + text.value().length() + 10L * slots.size());
    marks.put(text, slots);
  }

  /// Two texts were joined to a third.
  void joined(ValString first, ValString second, ValString both) {
    List<SecretSlot> slots = new ArrayList<>(marks.getOrDefault(first, List.of()));
    for (SecretSlot slot : marks.getOrDefault(second, List.of()))
      slots.add(slot.movedBy(first.value().length()));
    if (!slots.isEmpty()) keep(both, slots);
  }

  /// How many references were evaluated so far.
  int references() {
    return references;
  }

  /// A function has given a value, and references were evaluated for it. If it has made a new text,
  /// that is of the reference, and a worker would take it for one of the value.
  void called(String function, Val value) {
    if (problem != null || !(value instanceof ValString text) || marks.containsKey(text)) return;
    problem =
        "Expected secret '%s' to stand by itself or to be joined by +, but it is given to '%s'. A function sees only the reference, never the value"
            .formatted(lastName, function);
  }

  /// A value was assigned. Later sources that read it get plain texts.
  ///
  /// @param target empty for the value of the whole expression
  void assigned(List<String> target, Val value) {
    if (!target.isEmpty()) places.removeIf(place -> place.isReplacedBy(target));
    if (marks.isEmpty()) return;
    budget.weigh(value);
    collect(new ArrayList<>(target), value);
    marks.clear();
    int count = places.stream().mapToInt(place -> place.slots().size()).sum();
    if (count > SecretReferences.MAX_PER_ELEMENT)
      problem =
          "Expected %d references to secrets at most, but there are more"
              .formatted(SecretReferences.MAX_PER_ELEMENT);
  }

  private void collect(List<String> path, Object value) {
    if (places.size() > SecretReferences.MAX_PER_ELEMENT) return;
    if (value instanceof ValString text) {
      List<SecretSlot> slots = marks.get(text);
      if (slots != null) places.add(SecretPlace.of(path, text.value(), slots));
    } else if (value instanceof ValList list) {
      int index = 0;
      for (var each = list.itemsAsSeq().iterator(); each.hasNext(); )
        collect(path, Integer.toString(index++), each.next());
    } else if (value instanceof ValContext context && !(context.context() instanceof JsonMembers)) {
      ContextEntries.forEach(context.context(), (name, entry) -> collect(path, name, entry));
    }
  }

  private void collect(List<String> path, String step, Object value) {
    path.add(step);
    collect(path, value);
    path.removeLast();
  }

  /// Where the references are in what was assigned.
  List<SecretPlace> places() {
    return List.copyOf(places);
  }

  /// Why the value must not be used, `null` if it may.
  @Nullable String problem() {
    return problem;
  }
}
