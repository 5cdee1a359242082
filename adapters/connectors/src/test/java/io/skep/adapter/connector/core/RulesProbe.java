package io.skep.adapter.connector.core;

import io.skep.domain.engine.Feature;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ProcessReader;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// A reader that notes by which rules its expressions are evaluated.
public final class RulesProbe implements ProcessReader {
  /// For each evaluation, whether it had [Feature#STANDARD_EXPRESSIONS].
  public final List<Boolean> isStandard = new CopyOnWriteArrayList<>();

  private final ProcessReader reader;

  public RulesProbe(ProcessReader reader) {
    this.reader = reader;
  }

  @Override
  public Reading read(String resourceName, byte[] content) {
    return reader.read(resourceName, content);
  }

  @Override
  public ModelDescription describe(byte[] file) {
    return reader.describe(file);
  }

  @Override
  public Expression readExpression(String text) {
    Expression expression = reader.readExpression(text);
    return (Expression)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Expression.class},
            (_, method, arguments) -> {
              if (arguments != null && arguments[0] instanceof EvaluationContext context)
                isStandard.add(context.has(Feature.STANDARD_EXPRESSIONS));
              return method.invoke(expression, arguments);
            });
  }
}
