package io.skep.bootstrap.training;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.skep.bootstrap.command.CommandWiring;
import io.skep.cli.Terminal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Runs the most common commands, once each. `bin/train` lets the JVM watch it and keeps what it
/// learnt, so that `bin/skep` answers them at once. A server that says the same to everybody stands
/// in for a gateway.
public final class CommandTraining {
  private static final String ANSWER =
      """
      {"processInstanceKey": "1", "processDefinitionId": "order", "state": "ACTIVE",
        "startDate": "2026-01-02T03:04:05.678Z",
        "items": [{"processInstanceKey": "1", "elementInstanceKey": "2", "elementId": "pay",
          "name": "amount", "value": "20", "state": "CREATED", "startDate": "2026-01-02T03:04:05.678Z"}],
        "page": {"totalItems": 1},
        "deployments": [{"processDefinition": {"processDefinitionId": "order"}}],
        "brokers": [{"nodeId": 0, "partitions": [{"partitionId": 1, "role": "leader"}]}]}
      """;

  /// It has common elements and expressions, and a fault of most kinds that `check` finds.
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="training"
          xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
          xmlns:di="http://www.omg.org/spec/BPMN/20100524/DI"
          xmlns:dc="http://www.omg.org/spec/DD/20100524/DC">
        <error id="late" errorCode="late"/>
        <message id="paid" name="paid">
          <extensionElements><zeebe:subscription correlationKey="=order.id"/></extensionElements>
        </message>
        <process id="order" isExecutable="true">
          <startEvent id="start"/>
          <sequenceFlow id="a" sourceRef="start" targetRef="choice"/>
          <exclusiveGateway id="choice"/>
          <sequenceFlow id="b" sourceRef="choice" targetRef="pack">
            <conditionExpression>=amount &gt; 100 and not(amount = 200)</conditionExpression>
          </sequenceFlow>
          <sequenceFlow id="c" sourceRef="choice" targetRef="approve">
            <conditionExpression>=if amuont = "a" then summ([1, 2]) &gt; 1 else true</conditionExpression>
          </sequenceFlow>
          <serviceTask id="pack">
            <extensionElements>
              <zeebe:taskDefinition type="pack"/>
              <zeebe:ioMapping>
                <zeebe:input source="={all: for i in items[price &gt; 1] return i.id}" target="ids"/>
                <zeebe:output source="=result" target="parcel"/>
              </zeebe:ioMapping>
              <zeebe:taskHeaders><zeebe:header key="size" value="small"/></zeebe:taskHeaders>
            </extensionElements>
            <multiInstanceLoopCharacteristics>
              <extensionElements><zeebe:loopCharacteristics inputCollection="=items"/></extensionElements>
            </multiInstanceLoopCharacteristics>
          </serviceTask>
          <boundaryEvent id="timeout" attachedToRef="pack">
            <timerEventDefinition><timeDuration>PT1H</timeDuration></timerEventDefinition>
          </boundaryEvent>
          <sequenceFlow id="d" sourceRef="timeout" targetRef="failed"/>
          <endEvent id="failed"><errorEventDefinition errorRef="late"/></endEvent>
          <userTask id="approve">
            <extensionElements><zeebe:userTask/><zeebe:formDefinition formId="approval"/></extensionElements>
          </userTask>
          <sequenceFlow id="e" sourceRef="approve" targetRef="payment"/>
          <receiveTask id="payment" messageRef="paid"/>
          <sequenceFlow id="f" sourceRef="payment" targetRef="join"/>
          <sequenceFlow id="g" sourceRef="pack" targetRef="join"/>
          <parallelGateway id="join"/>
        </process>
        <di:BPMNDiagram>
          <di:BPMNPlane bpmnElement="order">
            <di:BPMNShape bpmnElement="start"><dc:Bounds x="0" y="0" width="36" height="36"/></di:BPMNShape>
          </di:BPMNPlane>
        </di:BPMNDiagram>
      </definitions>
      """;

  private CommandTraining() {}

  /// Runs each command once.
  ///
  /// @throws IllegalStateException if one of them does not work, and so would not for users
  public static void run() {
    Path model = null;
    try (var server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      Thread.ofPlatform().daemon().name("stand-in").start(() -> serve(server));
      model = Files.writeString(Files.createTempFile("order", ".bpmn"), MODEL);
      var variables = Map.of("SKEP_ADDRESS", "127.0.0.1:" + server.getLocalPort());
      for (var command :
          List.of(
              List.of("check", model.toString()),
              List.of("check", model.toString(), "--format", "sarif"),
              List.of("deploy", model.toString()),
              List.of("start", "order", "-s", "amount=20", "-v", "{\"by\": \"Ada\"}"),
              List.of("instances"),
              List.of("instance", "1"),
              List.of("instances", "order", "--json"),
              List.of("instances", "--help"),
              List.of("processes"),
              List.of("incidents"),
              List.of("jobs"),
              List.of("tasks"),
              List.of("status"))) type(variables, command);
      ScenarioTraining.run(command -> type(variables, command));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      if (model != null) model.toFile().delete();
    }
  }

  private static void type(Map<String, String> variables, List<String> command) {
    var out = new StringWriter();
    int code =
        Terminal.run(
            new PrintWriter(out), new PrintWriter(out), variables, command, new CommandWiring());
    if (code != 0)
      throw new IllegalStateException(
          "Expected 'skep %s' to work, but it ended with %d: %s"
              .formatted(String.join(" ", command), code, out));
  }

  /// Until the server is closed.
  private static void serve(ServerSocket server) {
    while (!server.isClosed()) {
      try (Socket client = server.accept()) {
        answer(client);
      } catch (IOException _) {
        // Whoever has asked says so.
      }
    }
  }

  private static void answer(Socket client) throws IOException {
    var request = new BufferedReader(new InputStreamReader(client.getInputStream(), ISO_8859_1));
    int bodyBytes = 0;
    for (String line; (line = request.readLine()) != null && !line.isEmpty(); ) {
      String[] header = line.split(":", 2);
      if (header[0].toLowerCase(Locale.ROOT).equals("content-length"))
        bodyBytes = Integer.parseInt(header[1].strip());
    }
    for (int i = 0; i < bodyBytes; i++) if (request.read() < 0) return;
    String head =
        "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nConnection: close\r\nContent-Length: ";
    client
        .getOutputStream()
        .write((head + ANSWER.length() + "\r\n\r\n" + ANSWER).getBytes(ISO_8859_1));
  }
}
