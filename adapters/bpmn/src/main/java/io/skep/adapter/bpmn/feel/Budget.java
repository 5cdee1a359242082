package io.skep.adapter.bpmn.feel;

import io.skep.domain.engine.HeapLimits;
import java.util.IdentityHashMap;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValBoolean;
import org.camunda.feel.syntaxtree.ValContext;
import org.camunda.feel.syntaxtree.ValFunction;
import org.camunda.feel.syntaxtree.ValList;
import org.camunda.feel.syntaxtree.ValNull$;
import org.camunda.feel.syntaxtree.ValNumber;
import org.camunda.feel.syntaxtree.ValString;
import scala.collection.immutable.Seq;

/// The limits of one evaluation: steps, memory and depth.
///
/// All of it is counted here, and never measured: every replica has to end an evaluation at the
/// same place, now and when the log is run again, however fast the machine is and however its JVM
/// was started.
public final class Budget {
  /// One for each node of a syntax tree that is evaluated, and about as much for other work that
  /// takes as long. All of them take a few hundred milliseconds.
  static final long STEPS = 3_000_000;

  /// How many evaluations may be under way within each other.
  static final int DEPTH = 5_000;

  /// How many of them the stack of any thread has room for: each takes up to 4 KB in the
  /// interpreter.
  private static final int SHALLOW_DEPTH = 120;

  /// How many lists and contexts may lie within each other. The library goes down into values on
  /// the stack.
  private static final int NESTING = 1_000;

  private static final int SHALLOW_NESTING = TurnScope.MAX_DEPTH;

  /// Bytes for a number within a list.
  public static final int ITEM_BYTES = 80;

  /// Bytes for an item of a list besides the value.
  public static final int PLACE_BYTES = 8;

  /// Bytes for an entry of a context besides the value.
  public static final int ENTRY_BYTES = 64;

  /// Bytes for a date with its time and zone, besides its place.
  private static final int TEMPORAL_BYTES = 200;

  /// Bytes for a function, which keeps all that is visible where it is made.
  private static final int FUNCTION_BYTES = 1_000;

  /// Characters for an item in a text, besides those of strings and numbers.
  private static final int ITEM_CHARS = 4;

  private static final int WARNING_CHARS = 10_000;

  /// How many levels the search for a regular expression may go down.
  private static final int LEVELS = 10_000;

  /// How many digits a number may have before or after its point.
  private static final int DIGITS = 10_000;

  private static final int ORDINARY_PRECISION = 40;

  private static final ThreadLocal<Budget> CURRENT = new ThreadLocal<>();

  private final boolean deep;
  private final LargeEvaluations.Place place;

  /// Of memory for values that are made and may still be in use.
  private final int megabytes;

  /// Whether dates, functions, and the text that a value would become are counted.
  private final boolean countsAll;

  /// Whether an item counts as a number even if it may be shared: on a heap without room to err.
  private final boolean isTight;

  /// Of the value that is being weighed.
  private long chars;

  private long steps = STEPS;
  private long bytes;
  private long kept;
  private int depth;

  /// The large cached strings and lists that were read; a list by its first item. `null` if none.
  private IdentityHashMap<Val, JsonText> sources;

  /// What [#weigh] has counted for a list on an ordinary stack, below so many other values.
  record Weight(long steps, long chars, int nesting, boolean isTight) {}

  /// Why the evaluation has to end. It ends even where something in between catches all errors.
  private ExceededError exceeded;

  Budget(boolean deep, HeapLimits limits, LargeEvaluations.Place place) {
    this.place = place;
    this.deep = deep;
    this.megabytes = limits.workMegabytes();
    this.countsAll = limits.isKnown();
    this.isTight = limits.isSmall();
  }

  /// Aborts an evaluation. It is a `VirtualMachineError`, because the FEEL library treats an
  /// exception as the failure of one function and continues.
  static final class ExceededError extends VirtualMachineError {
    private static final long serialVersionUID = 1L;
    private final boolean needsStack;

    private ExceededError(String message, boolean needsStack) {
      super(message);
      this.needsStack = needsStack;
    }

    /// Whether the evaluation may come to its end on a larger stack.
    boolean needsStack() {
      return needsStack;
    }

    @Override
    public Throwable fillInStackTrace() {
      return this;
    }
  }

  LargeEvaluations.Place place() {
    return place;
  }

  /// Whether it runs on a [DeepStack].
  boolean isDeep() {
    return deep;
  }

  /// The budget of the evaluation that runs on this thread, `null` if there is none.
  public static Budget current() {
    return CURRENT.get();
  }

  /// Makes this the budget of the thread.
  ///
  /// @return what it had before, to be given back to it with [#restore]
  Budget begin() {
    var before = CURRENT.get();
    CURRENT.set(this);
    return before;
  }

  static void restore(Budget before) {
    if (before == null) CURRENT.remove();
    else CURRENT.set(before);
  }

  /// Why the evaluation has ended early, `null` if it has not.
  ExceededError exceeded() {
    return exceeded;
  }

  /// An evaluation begins within the current one.
  ///
  /// @return the depth around it, for [#leave]
  int enter() {
    spend(1);
    int around = depth++;
    if (around >= (deep ? DEPTH : SHALLOW_DEPTH)) {
      throw end("it calls functions more than %d levels deep".formatted(DEPTH), !deep);
    }
    return around;
  }

  void leave(int around) {
    depth = around;
  }

  /// A number was computed, or is about to be worked on.
  public void check(ValNumber number) {
    var value = number.value().bigDecimal();
    if (Math.abs((long) value.scale()) > DIGITS)
      throw end("one of its numbers has more than %d digits".formatted(DIGITS), false);
    int precision = value.precision();
    if (precision > ORDINARY_PRECISION) spend(precision);
  }

  public void spend(long count) {
    if (exceeded != null) throw exceeded;
    steps -= count;
    if (steps < 0) throw exhausted();
  }

  public long stepsLeft() {
    return steps;
  }

  /// Something would take more steps than are left.
  public ExceededError exhausted() {
    return end("it takes more than %d steps".formatted(STEPS), false);
  }

  /// The evaluation cannot give a correct result.
  ExceededError fail(String reason) {
    return end(reason, false);
  }

  /// Something takes a few frames of the stack for each of so many levels.
  public void descend(long levels) {
    if (levels > (deep ? LEVELS : SHALLOW_NESTING)) {
      throw end("it would go down more than %d levels".formatted(LEVELS), !deep);
    }
  }

  /// Bytes that are in use, for [#release].
  long held() {
    return bytes;
  }

  /// Values of this size are about to be made.
  public void hold(long more) {
    bytes += more;
    if (!canHold(0)) throw tooLarge();
    if (bytes + kept > LargeEvaluations.BYTES) place.take();
  }

  private ExceededError tooLarge() {
    String advice = isTight ? ". Have it work on less, or give the brokers more SKEP_MEMORY" : "";
    return end("its values take more than %d MB of memory%s".formatted(megabytes, advice), false);
  }

  /// A list or a context with so many items is about to be made of what is written in it.
  ///
  /// @param bytes for each, besides its value
  public void holdItems(long count, int bytes) {
    hold(count * (isTight ? bytes + ITEM_BYTES : bytes));
  }

  /// A value that is neither text, list nor context has been evaluated.
  void holdOther(Val value) {
    if (!countsAll || value instanceof ValNumber || value instanceof ValBoolean) return;
    if (value instanceof ValFunction) hold(FUNCTION_BYTES);
    else if (!(value instanceof ValNull$)) hold(TEMPORAL_BYTES);
  }

  /// What is kept of a warning, which may show a whole value.
  String shorten(String warning) {
    if (!countsAll || warning.length() <= WARNING_CHARS) return warning;
    int end = WARNING_CHARS - (Character.isLowSurrogate(warning.charAt(WARNING_CHARS)) ? 1 : 0);
    return warning.substring(0, end) + "...";
  }

  /// A part of a variable was read, and stays in memory until the evaluation ends. Where none is
  /// under way there is nothing to pay.
  ///
  /// @param length of its JSON text in bytes
  /// @param values how many values were made of it
  static void keepRead(int length, int values) {
    var budget = CURRENT.get();
    if (budget == null) return;
    budget.keep(stepsToRead(length, values), bytesToRead(length, values));
  }

  static long stepsToRead(int length, int values) {
    return (long) values + (length >> 5);
  }

  static long bytesToRead(int length, int values) {
    return length + (long) ITEM_BYTES * values;
  }

  /// Has the effect of several calls of [#keepRead], unless one of them would end the evaluation.
  ///
  /// @return `false` if it would; nothing was paid then
  static boolean keepReadIfAffordable(long steps, long bytes) {
    var budget = CURRENT.get();
    if (budget == null) return true;
    if (!budget.canSpend(steps) || !budget.canHold(bytes)) return false;
    budget.keep(steps, bytes);
    return true;
  }

  private void keep(long count, long more) {
    spend(count);
    kept += more;
    hold(0);
  }

  private boolean canSpend(long count) {
    return exceeded == null && count <= steps;
  }

  boolean canHold(long more) {
    return bytes + kept + more <= (long) megabytes << 20 && bytes >= 0;
  }

  private boolean canWrite(long more) {
    return !countsAll || chars + more <= (long) megabytes << 19;
  }

  /// Remembers the text of a string, or of a list by its first item.
  void noteSource(Val value, JsonText source) {
    if (sources == null) sources = new IdentityHashMap<>(4);
    sources.put(value, source);
  }

  /// The text that may be the source of a string, `null` if none is known.
  JsonText sourceOf(Val value) {
    return sources == null ? null : sources.get(value);
  }

  /// A cached list that has the same first item, `null` if none is known.
  JsonList sourceOf(Seq<Val> items) {
    JsonText source = sources == null || items.isEmpty() ? null : sources.get(items.head());
    return source == null ? null : source.list();
  }

  /// What was made since then is not in use any more.
  void release(long held) {
    bytes = held;
  }

  /// Pays for something that looks at all of a value, which may have the same part in many places.
  ///
  /// @return how many steps that takes
  public long weigh(Val value) {
    long before = steps;
    chars = 0;
    if (value instanceof ValList || value instanceof ValContext || value instanceof ValString)
      weigh(value, 0);
    return before - steps;
  }

  private void weigh(Val value, int nesting) {
    switch (value) {
      case ValString text -> {
        spend(text.value().length() >> 6);
        write((long) text.value().length() * (isTight && isWide(text.value()) ? 3 : 1));
      }
      case ValNumber number -> {
        var digits = number.value().bigDecimal();
        write(Math.max(digits.precision(), Math.abs((long) digits.scale())));
      }
      case ValList list -> weighList(list.itemsAsSeq(), nesting);
      case ValContext context -> {
        descend(nesting);
        if (context.context() instanceof JsonMembers members) {
          spend(1 + (members.json().length >> 5));
          write(members.json().length);
          return;
        }
        ContextEntries.forEach(
            context.context(),
            (name, entry) -> {
              spend(1);
              write(ITEM_CHARS + name.length());
              if (entry instanceof JsonText text) write(text.length());
              if (entry instanceof Val known) weigh(known, nesting + 1);
              else if (entry instanceof JsonText text) spend(text.length() >> 5);
            });
      }
      case ValBoolean _, ValNull$ _ -> {}
      default -> write(TEMPORAL_BYTES / ITEM_CHARS);
    }
  }

  @SuppressWarnings("ReferenceEquality") // the weight is that of these very items
  private void weighList(Seq<Val> items, int nesting) {
    JsonList source = sourceOf(items);
    boolean isCached = source != null && source.value().itemsAsSeq() == items;
    if (isCached && source.weight != null && payAgain(source.weight, nesting)) return;
    long stepsBefore = steps;
    long charsBefore = chars;
    descend(nesting);
    spend(1 + (items.size() >> 3));
    write((long) ITEM_CHARS * items.size());
    var each = items.iterator();
    while (each.hasNext()) weigh(each.next(), nesting + 1);
    if (isCached && !deep)
      source.weight = new Weight(stepsBefore - steps, chars - charsBefore, nesting, isTight);
  }

  /// Pays for a list without visiting it, unless the visit could count otherwise or end early.
  private boolean payAgain(Weight weight, int nesting) {
    if (weight.isTight != isTight || nesting > weight.nesting) return false;
    if (!canSpend(weight.steps) || !canWrite(weight.chars)) return false;
    spend(weight.steps);
    write(weight.chars);
    return true;
  }

  /// Whether a long text takes two bytes for each character, in each of its copies.
  private static boolean isWide(String text) {
    return text.length() > WARNING_CHARS && text.chars().anyMatch(unit -> unit > 0xff);
  }

  /// What looks at all of a value may write it down, as a result or in a warning: each part as
  /// often as it occurs, and into a buffer that doubles.
  private void write(long more) {
    chars += more;
    if (!canWrite(0)) throw tooLarge();
    if (chars > LargeEvaluations.BYTES) place.take();
  }

  /// Pays for a list of what is found in each item, also in those of lists within it.
  void spread(ValList list) {
    spread(list, 0);
  }

  private void spread(ValList list, int nesting) {
    descend(nesting);
    var items = list.itemsAsSeq();
    spend(1 + items.size());
    hold((long) ITEM_BYTES * items.size());
    var each = items.iterator();
    while (each.hasNext()) if (each.next() instanceof ValList inner) spread(inner, nesting + 1);
  }

  private void descend(int nesting) {
    if (nesting >= (deep ? NESTING : SHALLOW_NESTING)) {
      throw end(
          "its values have more than %d lists and contexts within each other".formatted(NESTING),
          !deep);
    }
  }

  private ExceededError end(String reason, boolean needsStack) {
    exceeded = new ExceededError(reason, needsStack);
    return exceeded;
  }
}
