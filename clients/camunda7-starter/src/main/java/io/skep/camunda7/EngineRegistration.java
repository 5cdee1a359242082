package io.skep.camunda7;

import io.skep.camunda7.api.EngineApi;
import java.util.Map;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/// The entry of the application's `ProcessEngine` in the static registry `ProcessEngines`, where
/// code without injection looks for it. Another engine with the same name keeps its entry.
record EngineRegistration(EngineApi api, Object engine) {
  private static final String REGISTRY = "engine.ProcessEngines";

  void add() {
    Object name = EngineApi.call(engine, "getName");
    // A mock has no name.
    if (name != null && !entries().containsKey(name)) call("registerProcessEngine");
  }

  void remove() {
    if (entries().containsValue(engine)) call("unregister");
  }

  private Map<?, ?> entries() {
    return (Map<?, ?>) api.callStatic(REGISTRY, "getProcessEngines");
  }

  private void call(String method) {
    ReflectionUtils.invokeMethod(
        ClassUtils.getMethod(api.type(REGISTRY), method, api.type("engine.ProcessEngine")),
        null,
        engine);
  }
}
