package io.skep.adapter.bpmn.feel.function;

import io.skep.adapter.bpmn.feel.Budget;
import io.skep.adapter.bpmn.feel.ContextEntries;
import io.skep.adapter.bpmn.feel.Evaluator;
import io.skep.domain.json.Json;
import java.math.BigDecimal;
import java.time.Duration;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValBoolean;
import org.camunda.feel.syntaxtree.ValContext;
import org.camunda.feel.syntaxtree.ValDayTimeDuration;
import org.camunda.feel.syntaxtree.ValFunction;
import org.camunda.feel.syntaxtree.ValList;
import org.camunda.feel.syntaxtree.ValNull$;
import org.camunda.feel.syntaxtree.ValNumber;
import org.camunda.feel.syntaxtree.ValRange;
import org.camunda.feel.syntaxtree.ValString;
import org.jspecify.annotations.NullMarked;

/// Writes the results of `string` and `to json` in the library's formats, but with plain digits,
/// fractions of a second, and entries in their order. The caller must have weighed the value.
@NullMarked
final class ValueText {
  private static final ValFunction LIBRARY_JSON = BuiltIns.named("to json").head();

  private final StringBuilder text = new StringBuilder();
  private final Budget budget = Budget.current();
  private final boolean isJson;

  private ValueText(boolean isJson) {
    this.isJson = isJson;
  }

  static Val string(Val value) {
    if (value instanceof ValNull$ || value instanceof ValString) return value;
    return new ValueText(false).write(value);
  }

  static Val json(Val value) {
    return new ValueText(true).write(value);
  }

  private Val write(Val value) {
    append(value);
    return new ValString(text.toString());
  }

  private void append(Val value) {
    switch (value) {
      case ValNumber number -> appendNumber(number);
      case ValList list -> appendList(list);
      case ValContext context -> appendContext(context);
      case ValNull$ _, ValBoolean _ -> text.append(value);
      case ValString string when isJson -> Json.appendQuoted(text, string.value());
      case ValDayTimeDuration duration when !isJson -> appendDuration(duration.value());
      case ValRange range when !isJson -> appendRange(range);
      default ->
          text.append(
              isJson
                      && LIBRARY_JSON.invoke().apply(EngineFunctions.only(value))
                          instanceof ValString json
                  ? json.value()
                  : value.toString());
    }
  }

  /// `1.0E300` in a variable was weighed as seven characters, so the zeros are paid for here.
  private void appendNumber(ValNumber number) {
    budget.check(number);
    BigDecimal digits = number.value().bigDecimal();
    // The zero in the float 1.0E-7 belongs to its notation.
    if (digits.precision() == 2 && digits.scale() > 7) digits = digits.stripTrailingZeros();
    int zeros = Math.max(0, Math.max(-digits.scale(), digits.scale() - digits.precision()));
    budget.spend(zeros >> 6);
    budget.hold(zeros);
    text.append(digits.toPlainString());
  }

  private void appendList(ValList list) {
    text.append('[');
    int start = text.length();
    for (var items = list.itemsAsSeq().iterator(); items.hasNext(); ) {
      separate(start);
      append(items.next());
    }
    text.append(']');
  }

  private void appendContext(ValContext context) {
    text.append('{');
    int start = text.length();
    ContextEntries.forEach(
        context.context(),
        (name, entry) -> {
          separate(start);
          if (isJson) Json.appendQuoted(text, name);
          else text.append(name);
          text.append(':');
          append(Evaluator.VALUES.toVal(entry));
        });
    text.append('}');
  }

  private void separate(int start) {
    if (text.length() > start) text.append(isJson ? "," : ", ");
  }

  private void appendRange(ValRange range) {
    text.append(range.start().isClosed() ? '[' : '(');
    append(range.start().value());
    text.append("..");
    append(range.end().value());
    text.append(range.end().isClosed() ? ']' : ')');
  }

  private void appendDuration(Duration duration) {
    Duration length = duration.abs();
    Duration time = length.minusDays(length.toDays());
    text.append(duration.isNegative() ? "-P" : "P");
    if (length.toDays() > 0 || length.isZero()) text.append(length.toDays()).append('D');
    if (!time.isZero()) text.append(time.toString().substring(1));
  }
}
