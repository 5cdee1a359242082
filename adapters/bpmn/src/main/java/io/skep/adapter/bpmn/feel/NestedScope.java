package io.skep.adapter.bpmn.feel;

import org.camunda.feel.context.Context;
import org.camunda.feel.context.FunctionProvider;
import org.camunda.feel.context.VariableProvider;
import org.camunda.feel.impl.interpreter.EvalContext;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValError;
import org.camunda.feel.syntaxtree.ValFunction;
import org.camunda.feel.valuemapper.ValueMapper;
import org.jspecify.annotations.NullMarked;
import scala.Option;
import scala.Tuple2;
import scala.collection.Iterable;
import scala.collection.immutable.Map;
import scala.jdk.javaapi.CollectionConverters;

/// The names that a part of an expression sees. Filters, loops, contexts, functions and `in` each
/// add a level, also where the library evaluates them.
///
/// It finds what the library's own class finds, and asks the same providers in the same order. But
/// the library copies the variables of each level, and leaves each level by throwing an exception,
/// which takes up to a hundred times as long as an ordinary step.
@NullMarked
final class NestedScope extends EvalContext {

  /// The outermost level.
  NestedScope(ValueMapper values, Context names, Warnings warnings) {
    super(values, names.variableProvider(), names.functionProvider(), warnings);
  }

  private NestedScope(NestedScope outer, VariableProvider variables, FunctionProvider functions) {
    super(outer.valueMapper(), variables, functions, outer.failureCollector());
  }

  @Override
  public Val variable(String name) {
    Option<Object> value = variableProvider().getVariable(name);
    return value.isDefined()
        ? valueMapper().toVal(value.get())
        : new ValError("no variable found for name '" + name + "'");
  }

  @Override
  public EvalContext add(Tuple2<String, Val> entry) {
    if (entry._2() instanceof ValFunction)
      return new NestedScope(this, variableProvider(), super.add(entry).functionProvider());
    var variable = new Variable(entry._1(), Option.apply(entry._2()), variableProvider());
    return new NestedScope(this, variable, functionProvider());
  }

  @Override
  @SuppressWarnings("unchecked") // Scala's maps are covariant.
  public EvalContext addAll(Map<String, Val> variables) {
    var inner =
        new VariableProvider.StaticVariableProvider((Map<String, Object>) (Object) variables);
    return new NestedScope(this, new Level(inner, variableProvider()), functionProvider());
  }

  @Override
  public EvalContext merge(EvalContext other) {
    return merge((Context) other);
  }

  @Override
  public EvalContext merge(Context other) {
    var variables = new Level(other.variableProvider(), variableProvider());
    return new NestedScope(this, variables, functionsBehind(other.functionProvider()));
  }

  private FunctionProvider functionsBehind(FunctionProvider inner) {
    if (inner instanceof FunctionProvider.EmptyFunctionProvider$) return functionProvider();
    return new FunctionProvider.CompositeFunctionProvider(
        CollectionConverters.asScala(java.util.List.of(inner, functionProvider())).toList());
  }

  /// One variable in front of others.
  private record Variable(String name, Option<Object> value, VariableProvider outer)
      implements VariableProvider {

    @Override
    public Option<Object> getVariable(String sought) {
      return name.equals(sought) ? value : outer.getVariable(sought);
    }

    @Override
    public Iterable<String> keys() {
      return outer.keys().toList().$colon$colon(name);
    }
  }

  /// Several variables in front of others.
  private record Level(VariableProvider inner, VariableProvider outer) implements VariableProvider {

    @Override
    public Option<Object> getVariable(String name) {
      Option<Object> value = inner.getVariable(name);
      return value.isDefined() ? value : outer.getVariable(name);
    }

    @Override
    public Iterable<String> keys() {
      return outer.keys().toList().$colon$colon$colon(inner.keys().toList());
    }
  }
}
