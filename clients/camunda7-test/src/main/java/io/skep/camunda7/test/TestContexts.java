package io.skep.camunda7.test;

import java.util.List;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;

/// Marks the contexts of Spring's test framework. An application that has this library on its class
/// path by mistake thus still uses its own cluster.
final class TestContexts implements ContextCustomizerFactory {

  /// All markers are equal, so that Spring can cache the contexts.
  record Marker() implements ContextCustomizer {
    @Override
    public void customizeContext(
        ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
      context.getBeanFactory().registerSingleton("skepTestContextMarker", this);
    }
  }

  @Override
  public ContextCustomizer createContextCustomizer(
      Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
    return new Marker();
  }
}
