package io.skep.camunda7.test;

import io.skep.camunda7.api.EngineApi;
import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.api.Vendor;
import java.util.Arrays;
import java.util.List;
import org.springframework.beans.factory.config.BeanPostProcessor;

/// Stops a test's context that has an engine plugin. The starter only warns of it, and the test
/// would then fail on a value that the plugin has not produced.
final class PluginCheck implements BeanPostProcessor {
  private static final String PLUGIN = "engine.impl.cfg.ProcessEnginePlugin";

  /// The starter does the work of these.
  private static final String REPLACED = "org\\.\\w+\\.(spin|connect)\\.plugin\\.impl\\.\\w+";

  private final List<String> ignored;
  private final List<EngineApi> engines;

  PluginCheck(List<String> ignored, ClassLoader loader) {
    engines = Arrays.stream(Vendor.values()).map(each -> new EngineApi(each, loader)).toList();
    this.ignored = ignored;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (ignored.contains(name) || engines.stream().noneMatch(api -> api.isInstance(PLUGIN, bean)))
      return bean;
    if (bean.getClass().getName().matches(REPLACED)) return bean;
    throw new UnsupportedCallException(
        "The engine plugin '%s'".formatted(name),
        "No embedded engine runs. Move its work into listeners in the models or an exporter, or test without it: %s.ignored-plugins=%s"
            .formatted(TestProperties.PREFIX, name));
  }
}
