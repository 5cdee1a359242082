package io.skep.bootstrap.training;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Runs `skep test` once, so that the JVM's cache has the engine and the model languages.
final class ScenarioTraining {
  private static final String PROCESS =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="training"
          xmlns:zeebe="http://camunda.org/schema/zeebe/1.0">
        <message id="message" name="paid">
          <extensionElements><zeebe:subscription correlationKey="=id"/></extensionElements>
        </message>
        <process id="order" isExecutable="true">
          <startEvent id="start"/>
          <sequenceFlow id="a" sourceRef="start" targetRef="rate"/>
          <businessRuleTask id="rate">
            <extensionElements><zeebe:calledDecision decisionId="risk" resultVariable="risk"/></extensionElements>
          </businessRuleTask>
          <sequenceFlow id="b" sourceRef="rate" targetRef="review"/>
          <userTask id="review">
            <extensionElements>
              <zeebe:userTask/>
              <zeebe:ioMapping><zeebe:input source="=string(amount * 2)" target="text"/></zeebe:ioMapping>
            </extensionElements>
          </userTask>
          <sequenceFlow id="c" sourceRef="review" targetRef="pause"/>
          <intermediateCatchEvent id="pause">
            <timerEventDefinition><timeDuration>PT1H</timeDuration></timerEventDefinition>
          </intermediateCatchEvent>
          <sequenceFlow id="d" sourceRef="pause" targetRef="payment"/>
          <receiveTask id="payment" messageRef="message"/>
          <sequenceFlow id="e" sourceRef="payment" targetRef="call"/>
          <callActivity id="call">
            <extensionElements><zeebe:calledElement processId="training"/></extensionElements>
          </callActivity>
        </process>
      </definitions>
      """;
  private static final String DECISION =
      """
      <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="risks" name="Risks" namespace="training">
        <decision id="risk" name="Risk">
          <decisionTable>
            <input id="in"><inputExpression><text>amount</text></inputExpression></input>
            <output id="out" name="risk"/>
            <rule id="rule">
              <inputEntry><text>&gt; 100</text></inputEntry><outputEntry><text>"high"</text></outputEntry>
            </rule>
          </decisionTable>
        </decision>
      </definitions>
      """;
  private static final String SCENARIO =
      """
      process: order
      variables: {id: "1", amount: 200}
      workers: {"*": complete}
      steps:
        - complete: review
        - wait: 1h
        - publish: paid
      expect:
        state: completed
        path: [start, ..., call]
        visited: task
        variables: {risk: high}
      """;

  private ScenarioTraining() {}

  /// @param terminal runs a command line
  static void run(Consumer<List<String>> terminal) throws IOException {
    Path folder = Files.createTempDirectory("skep-training");
    try {
      Files.write(folder.resolve(SmallModel.NAME), SmallModel.content());
      Files.writeString(folder.resolve("order.bpmn"), PROCESS);
      Files.writeString(folder.resolve("risk.dmn"), DECISION);
      Files.writeString(folder.resolve("review.form"), "{\"id\": \"review\"}");
      Files.writeString(folder.resolve("order.test.yaml"), SCENARIO);
      terminal.accept(List.of("test", folder.toString(), "--junit", folder + "/junit.xml"));
    } finally {
      try (Stream<Path> files = Files.list(folder)) {
        for (Path file : files.toList()) Files.delete(file);
      }
      Files.delete(folder);
    }
  }
}
