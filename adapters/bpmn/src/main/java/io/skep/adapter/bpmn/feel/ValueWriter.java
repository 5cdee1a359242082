package io.skep.adapter.bpmn.feel;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Replayed;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.expression.ValueType;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.TextBuilder;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import org.camunda.feel.context.Context;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValBoolean;
import org.camunda.feel.syntaxtree.ValContext;
import org.camunda.feel.syntaxtree.ValDate;
import org.camunda.feel.syntaxtree.ValDateTime;
import org.camunda.feel.syntaxtree.ValDayTimeDuration;
import org.camunda.feel.syntaxtree.ValList;
import org.camunda.feel.syntaxtree.ValLocalDateTime;
import org.camunda.feel.syntaxtree.ValLocalTime;
import org.camunda.feel.syntaxtree.ValNull$;
import org.camunda.feel.syntaxtree.ValNumber;
import org.camunda.feel.syntaxtree.ValString;
import org.camunda.feel.syntaxtree.ValTime;
import org.camunda.feel.syntaxtree.ValYearMonthDuration;
import scala.collection.Iterator;

/// Writes FEEL values as canonical JSON.
public final class ValueWriter {
  private static final byte[] NULL = Json.nullValue();

  /// The range of integers in variables.
  private static final BigDecimal LOWEST = BigDecimal.valueOf(Long.MIN_VALUE);

  private static final BigDecimal LARGEST = new BigDecimal(Long.toUnsignedString(-1));
  private static final int LONG_DIGITS = 19;
  private static final MathContext SHOWN_DIGITS = new MathContext(50);

  private final TextBuilder json = new TextBuilder();

  /// Knows the texts that large values were read from; `null` outside of an evaluation.
  private final Budget budget = Budget.current();

  private final EvaluationContext evaluation;

  /// Whether an integer beyond 64 bits keeps only its lower bits, as in Zeebe.
  private final boolean wrapsIntegers;

  private ValueWriter(EvaluationContext evaluation, boolean wrapsIntegers) {
    this.evaluation = evaluation;
    this.wrapsIntegers = wrapsIntegers;
  }

  /// Ends the current evaluation if the value has a number that a variable cannot hold.
  public static byte[] write(Val value, EvaluationContext evaluation) {
    return write(value, evaluation, !evaluation.has(Feature.STANDARD_EXPRESSIONS));
  }

  private static byte[] write(Val value, EvaluationContext evaluation, boolean wrapsIntegers) {
    var writer = new ValueWriter(evaluation, wrapsIntegers);
    writer.value(value);
    return writer.json.build();
  }

  /// Writes the entries of a context one by one, so that large ones can keep their arrays.
  static JsonObject writeMembers(Context context, EvaluationContext evaluation) {
    var object = new JsonObject.Builder();
    ContextEntries.forEach(
        context,
        (name, value) ->
            object.append(
                name,
                value instanceof JsonText untouched
                    ? untouched.json()
                    : write(Evaluator.VALUES.toVal(value), evaluation)));
    return object.build();
  }

  static ValueType type(Val value) {
    return switch (value) {
      case ValNull$ _ -> ValueType.NULL;
      case ValBoolean _ -> ValueType.BOOLEAN;
      case ValNumber _ -> ValueType.NUMBER;
      case ValString _ -> ValueType.STRING;
      case ValDate _ -> ValueType.DATE;
      case ValTime _, ValLocalTime _ -> ValueType.TIME;
      case ValDateTime _, ValLocalDateTime _ -> ValueType.DATE_TIME;
      case ValDayTimeDuration _ -> ValueType.DURATION;
      case ValYearMonthDuration _ -> ValueType.PERIOD;
      case ValList _ -> ValueType.ARRAY;
      case ValContext _ -> ValueType.OBJECT;
      default -> ValueType.OTHER;
    };
  }

  private void value(Val value) {
    switch (value) {
      case ValString string -> string(string);
      case ValNumber number -> text(number(number.value().bigDecimal()));
      case ValBoolean bool -> text(bool.value() ? "true" : "false");
      case ValList list -> list(list);
      case ValContext context -> context(context.context());
      case ValDate date -> quoted(date.value().toString());
      case ValLocalTime time -> quoted(time(time.value()));
      case ValTime time -> quoted(time.value().format());
      case ValLocalDateTime dateTime -> quoted(dateTime(dateTime.value()));
      case ValDateTime dateTime -> quoted(dateTime(dateTime.value()));
      case ValDayTimeDuration duration -> quoted(duration.value().toString());
      case ValYearMonthDuration period -> quoted(period.value().toString());
      default -> json.append(NULL);
    }
  }

  /// `LocalTime` omits the seconds on the full minute, but RFC 3339 requires them.
  private String time(LocalTime time) {
    boolean lacksSeconds = time.getSecond() == 0 && time.getNano() == 0;
    return lacksSeconds && !evaluation.replays(Replayed.TIMES_WITHOUT_SECONDS)
        ? time + ":00"
        : time.toString();
  }

  private String dateTime(LocalDateTime dateTime) {
    return dateTime.toLocalDate() + "T" + time(dateTime.toLocalTime());
  }

  private String dateTime(ZonedDateTime dateTime) {
    String text = dateTime(dateTime.toLocalDateTime()) + dateTime.getOffset();
    return dateTime.getZone() instanceof ZoneOffset ? text : text + "[" + dateTime.getZone() + "]";
  }

  /// Whole numbers as 64-bit integers, signed or unsigned, and other numbers as 64-bit floats.
  private String number(BigDecimal number) {
    boolean whole = number.scale() <= 0 || number.stripTrailingZeros().scale() <= 0;
    if (whole && (wrapsIntegers || number.precision() - number.scale() < LONG_DIGITS))
      return Long.toString(number.longValue());
    if (whole && number.compareTo(LOWEST) >= 0 && number.compareTo(LARGEST) <= 0)
      return number.toBigInteger().toString();
    double nearest = number.doubleValue();
    // A number with a negative scale was a float, or has been rounded already.
    boolean isExact = whole && number.scale() >= 0;
    if (wrapsIntegers
        || (Double.isFinite(nearest)
            && (!isExact || BigDecimal.valueOf(nearest).compareTo(number) == 0)))
      return Double.toString(nearest);
    throw budget.fail(
        "its result has the number %s, which a variable cannot hold. Integers range from %s to %s. Convert it with string()"
            .formatted(number.round(SHOWN_DIGITS), LOWEST, LARGEST));
  }

  private void string(ValString string) {
    JsonText source = budget == null ? null : budget.sourceOf(string);
    boolean isKnown = source != null && source.isTextOf(string);
    json.append(isKnown ? source.json() : Json.quote(string.value()));
  }

  private void list(ValList list) {
    var items = list.itemsAsSeq();
    JsonList source = budget == null ? null : budget.sourceOf(items);
    if (source == null
        || !source.isPrefixOf(items)
        // The answer is cached for all rules, so it has to hold under the earlier ones.
        || !source.isVerbatim(item -> write(item, evaluation, true))) {
      if (items.isEmpty()) json.append('[');
      items('[', items.iterator());
    } else if (source.value().itemsAsSeq().size() == items.size()) {
      json.append(source.json());
    } else {
      json.append(source.json(), 0, source.json().length - 1);
      items(',', items.iterator().drop(source.value().itemsAsSeq().size()));
    }
  }

  private void items(char first, Iterator<Val> items) {
    for (char separator = first; items.hasNext(); separator = ',') {
      json.append(separator);
      value(items.next());
    }
    json.append(']');
  }

  private void context(Context context) {
    if (context instanceof JsonMembers members) {
      json.append(members.json());
      return;
    }
    json.append('{');
    int start = json.length();
    ContextEntries.forEach(
        context,
        (name, value) -> {
          if (json.length() > start) json.append(',');
          entry(name, value);
        });
    json.append('}');
  }

  private void entry(String name, Object value) {
    json.append(Json.quote(name));
    json.append(':');
    if (value instanceof JsonText untouched) untouched.appendTo(json);
    else value(Evaluator.VALUES.toVal(value));
  }

  private void text(String ascii) {
    json.append(ascii.getBytes(UTF_8));
  }

  private void quoted(String text) {
    json.append(Json.quote(text));
  }
}
