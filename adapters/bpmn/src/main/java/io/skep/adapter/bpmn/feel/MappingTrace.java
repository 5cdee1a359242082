package io.skep.adapter.bpmn.feel;

import io.skep.domain.engine.Feature;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.MappingStep;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.camunda.feel.impl.interpreter.EvalContext;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.ParsedExpression;
import org.camunda.feel.syntaxtree.Val;
import org.jspecify.annotations.NullMarked;

/// The [trace][MappingStep#trace] of the mapping with this index.
@NullMarked
record MappingTrace(Assignments together, int index) implements Expression, Exp {

  /// The steps of all mappings.
  static List<MappingStep> steps(Assignments mappings) {
    var steps = new ArrayList<MappingStep>();
    for (var each : mappings.all())
      steps.add(
          new MappingStep(
              each.path(), each.expression(), new MappingTrace(mappings, steps.size())));
    return steps;
  }

  @Override
  public String text() {
    return together.all().get(index).text();
  }

  @Override
  public Evaluation evaluate(EvaluationContext context) {
    return Evaluator.evaluate(new ParsedExpression(this, text()), context);
  }

  Val evaluate(CountedInterpreter interpreter, Budget budget, EvalContext context) {
    if (!interpreter.has(Feature.MAPPINGS_AS_ONE_CONTEXT))
      return together.traceInOrder(index, interpreter, budget, context);
    var sources = new MappingSources(together, interpreter, budget, context);
    Val error = sources.evaluate(index);
    return error != null ? error : of(sources.value(index), sources.lastSeen());
  }

  /// @param seen the names that the source got from other mappings
  static Val of(Val value, Map<String, Object> seen) {
    var trace = new LinkedHashMap<String, Object>();
    trace.put(MappingStep.VALUE, value);
    trace.put(MappingStep.SEEN, Assignments.context(seen));
    return Assignments.context(trace);
  }

  /// Those of its source, and of the mappings below it that finish a variable begun above it.
  @Override
  public List<List<String>> paths() {
    var all = together.all();
    var paths = new ArrayList<>(all.get(index).expression().paths());
    int last = index;
    for (int i = 0; i <= last; i++) {
      last = Math.max(last, together.plan().lastOf(all.get(i).path().getFirst()));
      if (i > index) paths.addAll(all.get(i).expression().paths());
    }
    return paths;
  }
}
