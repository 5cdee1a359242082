package io.skep.adapter.bpmn.feel.function;

import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Replayed;
import io.skep.domain.expression.EvaluationContext;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.camunda.feel.context.FunctionProvider;
import org.camunda.feel.impl.interpreter.EvalContext;
import org.camunda.feel.syntaxtree.ValDate;
import org.camunda.feel.syntaxtree.ValDateTime;
import org.camunda.feel.syntaxtree.ValFunction;
import org.camunda.feel.syntaxtree.ValNumber;
import org.camunda.feel.syntaxtree.ValString;
import org.camunda.feel.syntaxtree.ValTime;
import org.camunda.feel.syntaxtree.ZonedTime;
import scala.collection.Iterable;
import scala.math.BigDecimal;

/// Functions that must give the same on every replica: those that in the library ask the clock or
/// dice of the machine, and [BuiltIns].
///
/// The zone is UTC wherever a broker runs; that of the machine may differ from one replica to the
/// next.
public final class TurnFunctions implements FunctionProvider {
  /// The functions that depend on the turn.
  public static final List<String> NAMES = List.of("now", "today", "random number", "uuid");

  private final EvaluationContext context;
  private final List<Long> drawn = new ArrayList<>(0);
  private int used;

  public TurnFunctions(EvaluationContext context) {
    this.context = context;
  }

  public void restart() {
    used = 0;
  }

  @Override
  public scala.collection.immutable.List<ValFunction> getFunctions(String name) {
    return switch (name) {
      case "now" -> EngineFunctions.only(EngineFunctions.function(_ -> new ValDateTime(now())));
      case "today" ->
          EngineFunctions.only(EngineFunctions.function(_ -> new ValDate(now().toLocalDate())));
      case "random number" ->
          EngineFunctions.only(EngineFunctions.function(_ -> new ValNumber(randomNumber())));
      case "uuid" ->
          EngineFunctions.only(EngineFunctions.function(_ -> new ValString(uuid().toString())));
      default -> {
        var added = context.functions(name);
        if (!added.isEmpty()) yield HostFunctions.of(added, context);
        if (context.has(Feature.STANDARD_EXPRESSIONS)) yield StandardFunctions.named(name);
        var comparing = InstantFunctions.named(name);
        if (comparing != null && !context.replays(Replayed.TIMES_COMPARED_WITH_ZONES))
          yield comparing;
        yield context.replays(Replayed.OWN_EXP_AND_LOG)
            ? BuiltIns.formerlyNamed(name)
            : BuiltIns.named(name);
      }
    };
  }

  @Override
  public Iterable<String> functionNames() {
    return EngineFunctions.none();
  }

  /// A time of day in a zone. For its offset the library asks the machine's clock what holds today.
  public static ValTime zoned(ZonedTime time, EvalContext context) {
    if (!(context.function("now", 0) instanceof ValFunction now
        && now.invoke().apply(EngineFunctions.none()) instanceof ValDateTime today))
      throw new IllegalStateException("Expected a context with the function now()");
    ZoneOffset offset = time.zone().get().getRules().getStandardOffset(today.value().toInstant());
    return new ValTime(new ZonedTime(time.time(), offset, time.zone()));
  }

  private ZonedDateTime now() {
    return Instant.ofEpochMilli(context.nowMs()).atZone(ZoneOffset.UTC);
  }

  /// From 0 to below 1, with the 53 bits that a 64-bit float has room for.
  private BigDecimal randomNumber() {
    return BigDecimal.decimal((draw() >>> 11) * 0x1.0p-53);
  }

  /// Version 7: the turn's time before random bits, as the library's own ones.
  private UUID uuid() {
    long high = context.nowMs() << 16 | 0x7000 | draw() & 0xfff;
    long low = draw() & 0x3fff_ffff_ffff_ffffL | 0x8000_0000_0000_0000L;
    return new UUID(high, low);
  }

  private long draw() {
    if (used == drawn.size()) drawn.add(context.nextRandom());
    return drawn.get(used++);
  }
}
