package io.skep.adapter.bpmn.feel.function;

import io.skep.adapter.bpmn.feel.Budget;
import io.skep.adapter.bpmn.feel.JsonValues;
import io.skep.adapter.bpmn.feel.ValueWriter;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.expression.HostFunction;
import io.skep.domain.expression.ValueType;
import io.skep.domain.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValDayTimeDuration;
import org.camunda.feel.syntaxtree.ValFunction;
import scala.collection.immutable.$colon$colon;
import scala.collection.immutable.List;

/// Makes FEEL functions of those that work on JSON.
final class HostFunctions {
  private HostFunctions() {}

  static List<ValFunction> of(java.util.List<HostFunction> overloads, EvaluationContext context) {
    List<ValFunction> functions = EngineFunctions.none();
    for (HostFunction overload : overloads.reversed()) {
      ValFunction function =
          EngineFunctions.function(
              arguments -> call(overload, arguments, context),
              overload.parameters().toArray(String[]::new));
      functions = new $colon$colon<>(function, functions);
    }
    return functions;
  }

  private static Val call(HostFunction function, List<Val> arguments, EvaluationContext context) {
    var texts = new ArrayList<byte[]>();
    for (int i = 0; i < arguments.size(); i++) {
      Val argument = arguments.apply(i);
      Budget.current().weigh(argument);
      // The library leaves fractions of a second out.
      texts.add(
          argument instanceof ValDayTimeDuration duration
              ? Json.quote(duration.value().toString())
              : ValueWriter.write(argument, context));
    }
    Evaluation.Value value = function.body().apply(texts);
    return value.type() == ValueType.DURATION
        ? new ValDayTimeDuration(Duration.parse(Json.unquote(value.json())))
        : JsonValues.read(value.json());
  }
}
