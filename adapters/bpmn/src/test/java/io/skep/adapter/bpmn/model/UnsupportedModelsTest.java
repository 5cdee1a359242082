package io.skep.adapter.bpmn.model;

import static io.skep.adapter.bpmn.model.Files.after;
import static io.skep.adapter.bpmn.model.Files.problems;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a deployment refuses because the engine lacks it.
class UnsupportedModelsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "complexGateway | ComplexGateway",
        "transaction | Transaction",
      })
  void shouldRefuseElementsThatTheEngineLacks(String element, String type) {
    // when
    var problems = problems(after("<bpmn:%s id=\"next\" />".formatted(element)));

    // then
    assertEquals(
        "- Element: next\n    - ERROR: Elements of type '%s' are currently not supported\n"
            .formatted(type),
        problems);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "endEvent | cancelEventDefinition | EndEvent with CancelEventDefinition",
      })
  void shouldRefuseEventsThatTheEngineLacks(String event, String definition, String expected) {
    // given
    var content = definition.startsWith("cond") ? "<bpmn:condition>=x</bpmn:condition>" : "";

    // when
    var problems =
        problems(
            after(
                "<bpmn:%s id=\"next\"><bpmn:%s id=\"d\">%s</bpmn:%s></bpmn:%s>"
                    .formatted(event, definition, content, definition, event)));

    // then
    assertTrue(
        problems.startsWith(
            "- Element: next\n    - ERROR: Elements of type '%s' are currently not supported\n"
                .formatted(expected)),
        problems);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "<zeebe:script expression='=1' resultVariable='x'/> | script",
        "<zeebe:calledDecision decisionId='x' resultVariable='y'/> | calledDecision",
      })
  void shouldRefuseExtensionsThatTheEngineLacks(String extension, String name) {
    // when
    var problems =
        problems(
            after(
                """
                <bpmn:serviceTask id="next"><bpmn:extensionElements><zeebe:taskDefinition type="work" />%s
                  </bpmn:extensionElements></bpmn:serviceTask>
                """
                    .formatted(extension)));

    // then
    assertTrue(
        problems.contains(
            "next\n    - ERROR: Extension element 'zeebe:%s' is currently not supported"
                .formatted(name)),
        problems);
  }

  @Test
  void shouldLetForeignExtensionsPass() {
    // when
    var file =
        after(
            """
            <bpmn:task id="next"><bpmn:extensionElements><x:y xmlns:x="http://example.org/x" /></bpmn:extensionElements>
            </bpmn:task>
            """);

    // then
    assertEquals(3, Files.process(file).elements().size());
  }
}
