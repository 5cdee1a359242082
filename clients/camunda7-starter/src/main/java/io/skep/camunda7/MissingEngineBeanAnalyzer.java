package io.skep.camunda7;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/// Explains why the application cannot inject a part of the embedded engine. Spring Boot's own
/// advice is to define the bean.
@Order(Ordered.HIGHEST_PRECEDENCE)
final class MissingEngineBeanAnalyzer
    extends AbstractFailureAnalyzer<NoSuchBeanDefinitionException> {
  private final Environment environment;

  MissingEngineBeanAnalyzer(Environment environment) {
    this.environment = environment;
  }

  @Override
  protected @Nullable FailureAnalysis analyze(
      Throwable failure, NoSuchBeanDefinitionException cause) {
    Class<?> type = cause.getBeanType();
    if (type == null || cause.getNumberOfBeansFound() > 0 || !MissingEngineBeans.isPart(type))
      return null;
    if (!environment.getProperty(Camunda7Properties.ENABLED, Boolean.class, true)) return null;
    return new FailureAnalysis(
        MissingEngineBeans.describe(type) + " " + failure.getMessage(),
        MissingEngineBeans.ADVICE,
        cause);
  }
}
