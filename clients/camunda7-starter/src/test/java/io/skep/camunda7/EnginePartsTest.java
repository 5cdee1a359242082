package io.skep.camunda7;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.camunda7.api.EngineApi;
import io.skep.camunda7.api.Vendor;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.camunda.bpm.engine.impl.jobexecutor.DefaultJobExecutor;
import org.camunda.bpm.engine.impl.jobexecutor.JobExecutor;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.StandardEnvironment;

/// What an application gets in place of the embedded engine's beans and endpoints.
class EnginePartsTest {
  private static final String STARTER = "org.camunda.bpm.spring.boot.starter.";

  record Needs(JobExecutor executor) {}

  record Tolerates(Optional<JobExecutor> optional, ObjectProvider<JobExecutor> provider) {}

  private AnnotationConfigApplicationContext start(Class<?>... beans) {
    var context = new AnnotationConfigApplicationContext();
    var api = new EngineApi(Vendor.CAMUNDA, getClass().getClassLoader());
    context.addBeanFactoryPostProcessor(
        new EngineBeans(api, new EngineProperties(api, context.getEnvironment())));
    context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
    context.register(beans);
    context.refresh();
    return context;
  }

  @Test
  void shouldNameAnInternalBeanThatIsRequiredAndMissing() {
    try (var without = start(Needs.class, Tolerates.class);
        var with = start(Needs.class, DefaultJobExecutor.class)) {
      var thrown = assertThrows(BeanCreationException.class, () -> without.getBean(Needs.class));

      String message = thrown.getMostSpecificCause().getMessage();
      assertTrue(message.contains("JobExecutor is not supported on Skep"), message);
      assertEquals(0, without.getBean(Tolerates.class).provider().stream().count());
      assertEquals(with.getBean(JobExecutor.class), with.getBean(Needs.class).executor());
    }
  }

  @Test
  void shouldProvideTheHealthIndicators() {
    try (var context = start(Tolerates.class)) {
      Map<String, HealthIndicator> all = context.getBeansOfType(HealthIndicator.class);

      assertTrue(all.containsKey("jobExecutorHealthIndicator"), all::toString);
      assertEquals(
          Health.up().withDetail("name", "default").build(),
          all.get("processEngineHealthIndicator").getHealth(true));
    }
  }

  private static ServletRegistrationBean<FormerEndpoints> endpoints(
      boolean servesJersey, String... configurations) {
    return FormerEndpoints.registration(
        Vendor.CAMUNDA, new StandardEnvironment(), List.of(configurations), servesJersey);
  }

  @Test
  void shouldTakeOnlyThePathsThatTheEngineHad() {
    String rest = STARTER + "rest.JerseyAutoConfiguration";

    assertEquals(
        List.of("/engine-rest/*", "/camunda/app/*"),
        List.copyOf(endpoints(false, rest, STARTER + "webapp.Configuration").getUrlMappings()));
    assertFalse(endpoints(true, rest).isEnabled());
    assertFalse(endpoints(false, STARTER + "CamundaBpmAutoConfiguration").isEnabled());
  }

  @Test
  void shouldAnswerWithAdvice() throws IOException {
    var body = new StringWriter();
    var settings = new HashMap<String, Object>();
    var response =
        (HttpServletResponse)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {HttpServletResponse.class},
                (_, method, arguments) ->
                    arguments == null
                        ? new PrintWriter(body)
                        : settings.put(method.getName(), arguments[0]));

    new FormerEndpoints().service(null, response);

    assertEquals(501, settings.get("setStatus"));
    assertTrue(body.toString().contains("Use the cluster's /engine-rest"), body::toString);
  }
}
