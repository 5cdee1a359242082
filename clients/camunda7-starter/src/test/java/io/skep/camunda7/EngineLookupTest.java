package io.skep.camunda7;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.camunda7.api.EngineApi;
import io.skep.camunda7.api.Vendor;
import org.camunda.bpm.engine.ProcessEngines;
import org.camunda.bpm.engine.impl.jobexecutor.JobExecutor;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.core.env.StandardEnvironment;

class EngineLookupTest {
  private static final String NAME = "lookup";

  private final EngineApi api = new EngineApi(Vendor.CAMUNDA, getClass().getClassLoader());

  private EngineRegistration registration() {
    return new EngineRegistration(
        api, api.proxy("engine.ProcessEngine", new EngineBeans.Engine(NAME)));
  }

  @Test
  void shouldRegisterAnEngineWithoutDisplacingAnother() {
    EngineRegistration first = registration();
    EngineRegistration second = registration();

    first.add();
    second.add();
    second.remove();
    assertSame(first.engine(), ProcessEngines.getProcessEngine(NAME, false));

    first.remove();
    assertNull(ProcessEngines.getProcessEngine(NAME, false));
  }

  @Test
  void shouldExplainOnlyAMissingPartOfTheEngine() {
    var analyzer = new MissingEngineBeanAnalyzer(new StandardEnvironment());

    String text =
        analyzer.analyze(new NoSuchBeanDefinitionException(JobExecutor.class)).getDescription();

    assertTrue(text.contains("JobExecutor is not supported on Skep"), text);
    assertNull(analyzer.analyze(new NoSuchBeanDefinitionException(Runnable.class)));
  }

  @Test
  void shouldRecognizeTheStartersThatServeHttp() {
    String starter = "org.camunda.bpm.spring.boot.starter.";

    assertTrue(EmbeddedEngineFilter.servesHttp(starter + "rest.JerseyAutoConfiguration"));
    assertFalse(EmbeddedEngineFilter.servesHttp(starter + "CamundaBpmAutoConfiguration"));
  }
}
