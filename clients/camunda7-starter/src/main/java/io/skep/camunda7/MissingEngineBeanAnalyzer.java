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
  private static final String PARTS =
      "org\\.(camunda|operaton|cibseven)\\.bpm\\.(application\\..*|container\\..*|spring\\.boot\\..*"
          + "|engine\\.(impl\\..*|spring\\..*|ProcessEngineConfiguration))";

  private final Environment environment;

  MissingEngineBeanAnalyzer(Environment environment) {
    this.environment = environment;
  }

  @Override
  protected @Nullable FailureAnalysis analyze(
      Throwable failure, NoSuchBeanDefinitionException cause) {
    Class<?> type = cause.getBeanType();
    if (type == null || cause.getNumberOfBeansFound() > 0 || !type.getName().matches(PARTS))
      return null;
    if (!environment.getProperty(Camunda7Properties.ENABLED, Boolean.class, true)) return null;
    return new FailureAnalysis(
        "Injecting %s is not supported on Skep, because no embedded engine runs. %s"
            .formatted(type.getName(), failure.getMessage()),
        "Remove this dependency. You can inject ProcessEngine and its services.",
        cause);
  }
}
