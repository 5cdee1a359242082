package io.skep.camunda7.test;

import io.skep.camunda7.api.EngineApi;
import java.util.function.Consumer;
import org.springframework.context.ApplicationContext;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/// Follows the test methods of contexts that have a broker.
///
/// `ProcessEngines` and the assertions of camunda-bpm-assert keep an engine in static fields. Each
/// context has its own broker, so they get the engine of the test that runs.
final class TestMethods implements TestExecutionListener {
  private static final String ENGINE = "engine.ProcessEngine";
  private static final String REGISTRY = "engine.ProcessEngines";
  private static final String ASSERTIONS = "engine.test.assertions.bpmn.AbstractAssertions";

  @Override
  public void prepareTestInstance(TestContext test) {
    withBroker(test, TestMethods::register);
  }

  @Override
  public void beforeTestMethod(TestContext test) {
    withBroker(test, TestMethods::register);
  }

  @Override
  public void afterTestExecution(TestContext test) {
    withBroker(test, context -> context.getBean(Rollbacks.class).forget());
  }

  /// JUnit 4's rules do not report the end of the execution.
  @Override
  public void afterTestMethod(TestContext test) {
    afterTestExecution(test);
  }

  @Override
  public void afterTestClass(TestContext test) {
    withBroker(test, TestMethods::unregister);
  }

  private static void withBroker(TestContext test, Consumer<ApplicationContext> action) {
    if (!test.hasApplicationContext()) return;
    ApplicationContext context = test.getApplicationContext();
    if (context.getBeanNamesForType(Rollbacks.class).length > 0) action.accept(context);
  }

  private static void register(ApplicationContext context) {
    EngineApi api = context.getBean(EngineApi.class);
    Object engine = context.getBean(api.type(ENGINE));
    call(api, REGISTRY, "registerProcessEngine", engine);
    if (api.has(ASSERTIONS)) call(api, ASSERTIONS, "init", engine);
  }

  /// A later test may build an embedded engine.
  private static void unregister(ApplicationContext context) {
    EngineApi api = context.getBean(EngineApi.class);
    call(api, REGISTRY, "unregister", context.getBean(api.type(ENGINE)));
    if (api.has(ASSERTIONS))
      ReflectionUtils.invokeMethod(ClassUtils.getMethod(api.type(ASSERTIONS), "reset"), null);
  }

  private static void call(EngineApi api, String type, String method, Object engine) {
    ReflectionUtils.invokeMethod(
        ClassUtils.getMethod(api.type(type), method, api.type(ENGINE)), null, engine);
  }
}
