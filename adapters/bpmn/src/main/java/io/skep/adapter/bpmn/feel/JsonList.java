package io.skep.adapter.bpmn.feel;

import io.skep.domain.json.JsonReader;
import java.util.Arrays;
import java.util.function.Function;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValList;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import scala.collection.immutable.Seq;
import scala.collection.immutable.Vector;
import scala.collection.immutable.Vector$;

/// A list within a [ParsedVariable], with its text and the cost of reading it.
@NullMarked
final class JsonList {
  private final ParsedVariable owner;
  private byte[] json;
  private Vector<Val> items = Vector$.MODULE$.empty();
  private ValList value = new ValList(items);

  /// What reading it takes from a [Budget].
  private long steps;

  private long bytes;

  /// How many leading items are known to be written as they were read, and where their text ends.
  private int verbatimItems;

  private int verbatimEnd;

  /// The cost of visiting all items, `null` until an evaluation has done that.
  Budget.@Nullable Weight weight;

  private JsonList(byte[] json, ParsedVariable owner) {
    this.json = json;
    this.owner = owner;
  }

  /// Parses a list, and pays for it.
  static JsonList read(byte[] json, ParsedVariable owner) {
    var list = new JsonList(json, owner);
    list.readItems(1);
    return list;
  }

  @SuppressWarnings("unchecked") // Java sees none of Scala's bounds.
  private void readItems(int from) {
    var parser = new JsonValues.Parser(json, from, owner);
    items = (Vector<Val>) items.$plus$plus(parser.items());
    value = new ValList(items);
    steps += parser.steps();
    bytes += parser.bytes();
    owner.grow(parser.bytes());
  }

  /// Pays as if the list were parsed again.
  void payAgain() {
    // If the budget does not suffice, parsing finds the item and the reason at which it ends.
    if (!Budget.keepReadIfAffordable(steps, bytes)) JsonValues.read(json);
  }

  /// Whether a text is this list with more items at its end, none of them nested too deeply.
  boolean isContinuedBy(byte[] other) {
    int end = json.length - 1;
    if (other.length <= json.length || other[end] != ',') return false;
    if (!Arrays.equals(json, 0, end, other, 0, end)) return false;
    var reader = new JsonReader(other, end);
    while (reader.next()) if (1 + reader.skip() > TurnScope.MAX_DEPTH) return false;
    return true;
  }

  /// Becomes a list that [continues][#isContinuedBy] it, and pays for all of that list.
  ///
  /// @return `false` if the budget does not cover the former items; nothing has changed then
  boolean extendTo(byte[] longer) {
    if (!Budget.keepReadIfAffordable(steps, bytes)) return false;
    int end = json.length - 1;
    json = longer;
    weight = null;
    readItems(end);
    return true;
  }

  /// Whether a list begins with the very items of this one.
  @SuppressWarnings("ReferenceEquality") // equal items may have another text
  boolean isPrefixOf(Seq<Val> other) {
    if (other == items) return true;
    var others = other.iterator();
    for (var own = items.iterator(); own.hasNext(); )
      if (!others.hasNext() || own.next() != others.next()) return false;
    return true;
  }

  /// Whether writing the items gives the text that they were read from. `1.0` becomes `1`.
  boolean isVerbatim(Function<Val, byte[]> writer) {
    for (; verbatimItems < items.size(); verbatimItems++) {
      byte[] written = writer.apply(items.apply(verbatimItems));
      int from = verbatimEnd + 1;
      var reader = new JsonReader(json, from);
      reader.skip();
      if (!Arrays.equals(json, from, reader.position(), written, 0, written.length)) return false;
      verbatimEnd = reader.position();
    }
    return true;
  }

  /// Canonical text, not to be written to.
  byte[] json() {
    return json;
  }

  ValList value() {
    return value;
  }
}
