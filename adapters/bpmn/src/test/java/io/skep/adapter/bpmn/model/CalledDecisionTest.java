package io.skep.adapter.bpmn.model;

import static io.skep.adapter.bpmn.model.Files.after;
import static io.skep.adapter.bpmn.model.Files.element;
import static io.skep.adapter.bpmn.model.Files.problems;
import static io.skep.adapter.bpmn.model.Files.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.element.task.DecisionTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CalledDecisionTest {

  private static byte[] calling(String attributes) {
    return after(
        """
        <bpmn:businessRuleTask id="next"><bpmn:extensionElements><zeebe:calledDecision %s />
          </bpmn:extensionElements></bpmn:businessRuleTask>
        """
            .formatted(attributes));
  }

  @ParameterizedTest
  @CsvSource({
    "'', LATEST, ''",
    "bindingType='latest', LATEST, ''",
    "bindingType='deployment', DEPLOYMENT, ''",
    "bindingType='versionTag' versionTag='v1', VERSION_TAG, v1"
  })
  void shouldReadWhichDecisionATaskCalls(String binding, Binding.Kind kind, String versionTag) {
    // when
    var process = process(calling("decisionId='=which' resultVariable='r' " + binding));

    // then
    var task = element(process, "next", DecisionTask.class);
    assertEquals("which", task.decisionId().text());
    assertEquals("r", task.resultVariable());
    assertEquals(new Binding(kind, versionTag), task.binding());
  }

  @Test
  void shouldReadWhichVersionOfAProcessIsCalled() {
    // when
    var process =
        process(
            after(
                """
                <bpmn:callActivity id="next"><bpmn:extensionElements>
                  <zeebe:calledElement processId="p" bindingType="versionTag" versionTag="v1" />
                </bpmn:extensionElements></bpmn:callActivity>
                """));

    // then
    assertEquals(Binding.taggedWith("v1"), element(process, "next", CallActivity.class).binding());
  }

  @ParameterizedTest
  @CsvSource({"decisionId='d', resultVariable", "resultVariable='r', decisionId"})
  void shouldRefuseACallThatLacksSomething(String attributes, String missing) {
    // when
    var problems = problems(calling(attributes));

    // then
    assertTrue(
        problems.contains("Attribute '%s' must be present and not empty".formatted(missing)),
        problems);
  }

  @Test
  void shouldReadTheVersionTagOfAProcess() {
    // given
    var file =
        Files.withProcesses(
            """
            <bpmn:process id="order" isExecutable="true">
              <bpmn:extensionElements><zeebe:versionTag value="v7" /></bpmn:extensionElements>
              <bpmn:startEvent id="start" />
            </bpmn:process>
            """);

    // when / then
    assertEquals("v7", process(file).versionTag());
    assertEquals("", process(after("<bpmn:task id='next' />")).versionTag());
  }
}
