package io.skep.camunda7;

import java.lang.reflect.Field;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.annotation.ContextAnnotationAutowireCandidateResolver;

/// Lets the injection of a part of the embedded engine fail with an exception that says why. A test
/// shows only the exception, and not the report of [MissingEngineBeanAnalyzer].
final class MissingEngineBeans extends ContextAnnotationAutowireCandidateResolver {
  static final String ADVICE =
      "Remove this dependency. You can inject ProcessEngine and its services.";
  private static final String PARTS =
      "org\\.(camunda|operaton|cibseven)\\.bpm\\.(application\\..*|container\\..*|spring\\.boot\\..*"
          + "|engine\\.(impl\\..*|spring\\..*|ProcessEngineConfiguration))";

  private MissingEngineBeans() {}

  /// Does nothing if the application has its own resolver.
  static void explainIn(ConfigurableListableBeanFactory beans) {
    if (beans instanceof DefaultListableBeanFactory factory
        && factory.getAutowireCandidateResolver().getClass()
            == ContextAnnotationAutowireCandidateResolver.class)
      factory.setAutowireCandidateResolver(new MissingEngineBeans());
  }

  static boolean isPart(Class<?> type) {
    return type.getName().startsWith("org.") && type.getName().matches(PARTS);
  }

  static String describe(Class<?> type) {
    return "Injecting %s is not supported on Skep, because no embedded engine runs."
        .formatted(type.getName());
  }

  @Override
  public @Nullable Object getSuggestedValue(DependencyDescriptor dependency) {
    Object value = super.getSuggestedValue(dependency);
    // The declared type leaves out providers and collections, which may be empty.
    Field field = dependency.getField();
    Class<?> type =
        field != null
            ? field.getType()
            : Objects.requireNonNull(dependency.getMethodParameter()).getParameterType();
    if (value == null
        && isPart(type)
        && isRequired(dependency)
        && getBeanFactory() instanceof ListableBeanFactory beans
        && BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type).length == 0)
      throw new NoSuchBeanDefinitionException(type, describe(type) + " " + ADVICE);
    return value;
  }
}
