package io.skep.bootstrap;

import java.util.List;
import java.util.SplittableRandom;

/// A generated process that passes a variable through a chain of mappings. A user task then shows
/// the last copy in its summary, and a service task fails with a warning that quotes it. The task
/// is assigned and overdue, and the instance is late, so each type of notification occurs.
final class CopyingModel {
  /// Expressions whose results contain the value of a variable.
  private static final List<String> COPIES =
      List.of(
          "%s",
          "[%s][1]",
          "{a: %s}.a",
          "{wrapped: %s}",
          "string(%s)",
          "if true then %s else null",
          "get or else(%s, 0)",
          "(for each in [%s] return each)[1]");

  private final String processId;
  private final SplittableRandom random;
  private final StringBuilder processes = new StringBuilder();

  private CopyingModel(String processId, SplittableRandom random) {
    this.processId = processId;
    this.random = random;
  }

  /// The BPMN file. The IDs of the processes that it calls begin with `processId`.
  ///
  /// @param mappings the length of the chain, 0 or more
  static String of(String processId, String variable, int mappings, SplittableRandom random) {
    var model = new CopyingModel(processId, random);
    model.addProcess(
        processId,
        "<extensionElements><zeebe:properties><zeebe:property name=\"skep.targetTime\" value=\"PT1S\"/></zeebe:properties></extensionElements>"
            + model.flowOf(variable, mappings));
    return """
        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="x">
        %s</definitions>"""
        .formatted(model.processes);
  }

  private void addProcess(String id, String content) {
    processes.append(
        "<process id=\"%s\" isExecutable=\"true\">%s</process>\n".formatted(id, content));
  }

  /// The content of a process or subprocess in which a variable has the value.
  private String flowOf(String variable, int mappings) {
    String id = processId + "-" + mappings;
    if (mappings == 0) return tasksOf(variable).replace("ID", id);
    String copy = "copy" + mappings;
    String source = copyOf(variable);
    String inner = flowOf(copy, mappings - 1);
    String activity =
        switch (random.nextInt(3)) {
          case 0 ->
              "<subProcess id=\"%s\"><extensionElements>%s</extensionElements>%s</subProcess>"
                  .formatted(id, input(source, copy), inner);
          case 1 ->
              """
              <subProcess id="%s"><multiInstanceLoopCharacteristics><extensionElements>
                <zeebe:loopCharacteristics inputCollection="=[%s]" inputElement="%s"/>
              </extensionElements></multiInstanceLoopCharacteristics>%s</subProcess>"""
                  .formatted(id, source, copy, inner);
          default -> {
            addProcess(id + "-called", inner);
            yield """
                <callActivity id="%1$s"><extensionElements>
                  <zeebe:calledElement processId="%1$s-called" propagateAllParentVariables="%2$b"/>%3$s
                </extensionElements></callActivity>"""
                .formatted(id, random.nextBoolean(), input(source, copy));
          }
        };
    return "<startEvent id=\"%1$s-start\"/><sequenceFlow id=\"%1$s-in\" sourceRef=\"%1$s-start\" targetRef=\"%1$s\"/>%2$s"
        .formatted(id, activity);
  }

  private String tasksOf(String variable) {
    String failing = "<zeebe:taskDefinition type=\"=(%s) * 2\"/>";
    return """
      <startEvent id="ID-start"/><parallelGateway id="ID-fork"/>
      <sequenceFlow id="ID-a" sourceRef="ID-start" targetRef="ID-fork"/>
      <sequenceFlow id="ID-b" sourceRef="ID-fork" targetRef="review"/>
      <sequenceFlow id="ID-c" sourceRef="ID-fork" targetRef="pay"/>
      <userTask id="review"><extensionElements>
        %s<zeebe:assignmentDefinition assignee="clerk"/><zeebe:taskSchedule dueDate="2020-01-01T00:00:00Z"/>
        <zeebe:properties><zeebe:property name="skep.summary" value="=string(%s)"/></zeebe:properties>
      </extensionElements></userTask>
      <serviceTask id="pay"><extensionElements>%s</extensionElements></serviceTask>
      """
        .formatted(
            random.nextBoolean() ? "<zeebe:userTask/>" : "",
            copyOf(variable),
            random.nextBoolean()
                ? failing.formatted(copyOf(variable))
                : failing.formatted("own") + input(copyOf(variable), "own"));
  }

  private String copyOf(String variable) {
    return COPIES.get(random.nextInt(COPIES.size())).formatted(variable);
  }

  private static String input(String source, String target) {
    return "<zeebe:ioMapping><zeebe:input source=\"=%s\" target=\"%s\"/></zeebe:ioMapping>"
        .formatted(source, target);
  }
}
