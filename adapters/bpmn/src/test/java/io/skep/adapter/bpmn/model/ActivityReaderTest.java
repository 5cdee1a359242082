package io.skep.adapter.bpmn.model;

import static io.skep.adapter.bpmn.model.Files.problems;
import static io.skep.adapter.bpmn.model.Files.withElements;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.process.element.container.SubProcess;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.element.task.CallActivity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ActivityReaderTest {

  @Test
  void shouldReadWhatRunsSeveralTimes() {
    // when
    var elements =
        Files.process(
                withElements(
                    """
                    <bpmn:startEvent id="start" />
                    <bpmn:sequenceFlow id="flow" sourceRef="start" targetRef="many" />
                    <bpmn:subProcess id="many">
                      <bpmn:multiInstanceLoopCharacteristics isSequential="true">
                        <bpmn:extensionElements>
                          <zeebe:loopCharacteristics inputCollection="=items" inputElement="item"
                            outputCollection="answers" outputElement="=answer" />
                        </bpmn:extensionElements>
                        <bpmn:completionCondition>=done</bpmn:completionCondition>
                      </bpmn:multiInstanceLoopCharacteristics>
                      <bpmn:startEvent id="inner-start" />
                    </bpmn:subProcess>
                    """))
            .elements();

    // then
    var whole = assertInstanceOf(MultiInstance.class, elements.get(2));
    assertTrue(whole.sequential());
    assertEquals("item", whole.item());
    assertEquals("answers", whole.results());
    assertEquals("answer", whole.resultVariable());
    assertEquals("done", whole.completion().text());
    assertEquals(1, whole.node().incoming().size());
    var one = assertInstanceOf(SubProcess.class, elements.get(whole.inner()));
    assertEquals("many", one.id());
    assertEquals(whole.index(), one.node().scope());
    assertEquals(one.index(), elements.get(one.startEvent()).node().scope());
  }

  @ParameterizedTest
  @CsvSource({"result.total,result", "a . b.c,a", "a.b + 1,''", "camunda.processInstance.key,''"})
  void shouldReadTheVariableWhoseMemberIsCollected(String outputElement, String variable) {
    // when
    var elements =
        Files.process(
                withElements(
                    """
                    <bpmn:startEvent id="start" />
                    <bpmn:task id="many">
                      <bpmn:multiInstanceLoopCharacteristics>
                        <bpmn:extensionElements>
                          <zeebe:loopCharacteristics inputCollection="=items"
                            outputCollection="all" outputElement="=%s" />
                        </bpmn:extensionElements>
                      </bpmn:multiInstanceLoopCharacteristics>
                    </bpmn:task>
                    """
                        .formatted(outputElement)))
            .elements();

    // then
    assertEquals(variable, assertInstanceOf(MultiInstance.class, elements.get(2)).resultVariable());
  }

  @Test
  void shouldReadACallOfAnotherProcess() {
    // when
    var elements =
        Files.process(
                withElements(
                    """
                    <bpmn:startEvent id="start" />
                    <bpmn:callActivity id="call">
                      <bpmn:extensionElements>
                        <zeebe:calledElement processId="=other" propagateAllChildVariables="false" />
                      </bpmn:extensionElements>
                    </bpmn:callActivity>
                    """))
            .elements();

    // then
    var call = assertInstanceOf(CallActivity.class, elements.get(2));
    assertEquals("other", call.processId().text());
    assertEquals(true, call.givesAll());
    assertEquals(false, call.takesAll());
  }

  @Test
  void shouldAskForWhatIsCalledAndForTheItems() {
    // when
    var problems =
        problems(
            withElements(
                """
                <bpmn:startEvent id="start" />
                <bpmn:callActivity id="call" />
                <bpmn:task id="many"><bpmn:multiInstanceLoopCharacteristics /></bpmn:task>
                """));

    // then
    assertEquals(
        """
        - Element: call
            - ERROR: Must have exactly one 'zeebe:calledElement' extension element
        - Element: many > multiInstanceLoopCharacteristics
            - ERROR: Must have exactly one 'zeebe:loopCharacteristics' extension element
        """,
        problems);
  }

  @Test
  void shouldRefuseAProcessThatOnlyCallsItself() {
    // when
    var problems =
        problems(
            withElements(
                """
                <bpmn:startEvent id="start" />
                <bpmn:sequenceFlow id="flow" sourceRef="start" targetRef="call" />
                <bpmn:callActivity id="call">
                  <bpmn:extensionElements><zeebe:calledElement processId="order" /></bpmn:extensionElements>
                </bpmn:callActivity>
                """));

    // then
    assertTrue(problems.contains("start > call > start"), problems);
  }
}
