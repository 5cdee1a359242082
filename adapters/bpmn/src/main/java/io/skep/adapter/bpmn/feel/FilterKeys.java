package io.skep.adapter.bpmn.feel;

import java.lang.ref.WeakReference;
import org.camunda.feel.impl.interpreter.EvalContext;
import org.camunda.feel.syntaxtree.Comparison;
import org.camunda.feel.syntaxtree.Conjunction;
import org.camunda.feel.syntaxtree.ConstNumber;
import org.camunda.feel.syntaxtree.ConstString;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.Ref;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValBoolean;
import org.camunda.feel.syntaxtree.ValContext;
import org.camunda.feel.syntaxtree.ValList;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Speeds up a filter that one evaluation applies to the same list again and again, as in `for a in
/// orders return customers[id = a.customer]`.
///
/// The condition must begin with a comparison of an item's key with a value from outside the item.
/// Once the interpreter has rejected an item by that comparison alone, the item's key is
/// remembered. Later passes compare the key directly, and pay the steps that the interpreter would.
@NullMarked
final class FilterKeys {
  /// A comparison and its two operands, if these are numbers or strings and were read before.
  private static final int COMPARISON_STEPS = 3;

  /// Keys are not charged to the budget, so an evaluation keeps only those of so many filters.
  static final int MAX_FILTERS = 8;

  /// How many keys a filter keeps: 128 KB of references.
  private static final int MAX_ITEMS = 1 << 15;

  private final CountedInterpreter interpreter;
  private final Budget budget;
  private final Comparison comparison;
  private final boolean byCodePoints;

  /// The cost of an item that the comparison rejects, including each `and` around it.
  private final int steps;

  /// Weak, because the budget may have released the list.
  private WeakReference<@Nullable ValList> list = new WeakReference<>(null);

  /// By position; empty until the list is filtered a second time.
  private @Nullable Val[] keys = {};

  /// Whether the keys are the comparison's left operand; `null` until an item shows that.
  private @Nullable Boolean isKeyLeft;

  /// What the current pass compares the keys with; `null` until the interpreter has evaluated it.
  private @Nullable Val sought;

  private FilterKeys(
      CountedInterpreter interpreter,
      Budget budget,
      Comparison comparison,
      int steps,
      boolean byCodePoints) {
    this.interpreter = interpreter;
    this.budget = budget;
    this.comparison = comparison;
    this.steps = steps;
    this.byCodePoints = byCodePoints;
  }

  /// Returns `null` unless the condition begins with a comparison of names and literals.
  ///
  /// @param byCodePoints see [Operators#compare]
  static @Nullable FilterKeys of(
      Exp condition, CountedInterpreter interpreter, Budget budget, boolean byCodePoints) {
    int steps = COMPARISON_STEPS;
    for (; condition instanceof Conjunction and; steps++) condition = and.x();
    return condition instanceof Comparison first && isPlain(first.x()) && isPlain(first.y())
        ? new FilterKeys(interpreter, budget, first, steps, byCodePoints)
        : null;
  }

  private static boolean isPlain(Exp operand) {
    return operand instanceof Ref ref
        ? !ref.names().head().equals(SecretTrail.ROOT)
        : operand instanceof ConstNumber || operand instanceof ConstString;
  }

  /// Begins a pass over a list.
  @SuppressWarnings("ReferenceEquality") // the keys are those of this very list
  void begin(ValList filtered) {
    sought = null;
    if (list.get() != filtered) {
      list = new WeakReference<>(filtered);
      keys = new Val[0];
      isKeyLeft = null;
    } else if (keys.length == 0) {
      keys = new Val[Math.min(filtered.itemsAsSeq().size(), MAX_ITEMS)];
    }
  }

  /// Whether the item at a position, from 0, is known to fail the condition. If so, it is paid for.
  boolean rejects(int position) {
    Val key = position < keys.length ? keys[position] : null;
    // The interpreter finds the step at which the budget ends.
    if (key == null || sought == null || budget.stepsLeft() < steps) return false;
    Val result =
        Boolean.TRUE.equals(isKeyLeft)
            ? Operators.compare(comparison, key, sought, byCodePoints)
            : Operators.compare(comparison, sought, key, byCodePoints);
    if (!(result instanceof ValBoolean isMet) || isMet.value()) return false;
    budget.spend(steps);
    return true;
  }

  /// The interpreter has found the condition false for an item.
  ///
  /// @param scope in which it evaluated the condition
  /// @param spent the steps that it took
  void rejected(int position, Val item, EvalContext scope, long spent) {
    // Any other operands, a warning and a first reading all take more steps.
    if (spent != steps || position >= keys.length) return;
    // Objects from variables stay in memory anyway, and so do their keys.
    if (!(item instanceof ValContext object && object.context() instanceof JsonMembers members))
      return;
    boolean isLeft = isOfItem(comparison.x(), members);
    if (isLeft == isOfItem(comparison.y(), members)) return;
    if (isKeyLeft != null && isKeyLeft != isLeft) return;
    isKeyLeft = isLeft;
    keys[position] = interpreter.unpaid(isLeft ? comparison.x() : comparison.y(), scope);
    sought = interpreter.unpaid(isLeft ? comparison.y() : comparison.x(), scope);
  }

  private static boolean isOfItem(Exp operand, JsonMembers item) {
    return operand instanceof Ref ref
        && (ref.names().head().equals(Filters.ITEM)
            || item.getVariable(ref.names().head()).isDefined());
  }
}
