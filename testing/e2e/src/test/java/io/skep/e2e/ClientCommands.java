package io.skep.e2e;

import io.camunda.client.CamundaClient;
import io.camunda.client.api.response.ActivatedJob;
import io.camunda.client.api.response.DeploymentEvent;
import io.camunda.client.api.search.enums.ElementInstanceState;
import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import io.skep.harness.SkepProcess;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A broker for tests that send each command of the published Java client, first with nothing but
/// what it demands and then with everything. The client throws if a command is refused, or if it
/// cannot read the answer.
@Timeout(120)
abstract class ClientCommands {
  static final String TENANT = "<default>";
  static final Duration LONG = Duration.ofMinutes(5);
  static final Map<String, Object> VARIABLES = Map.of("a", 1);
  static final OffsetDateTime DATE = OffsetDateTime.parse("2100-01-01T00:00+01:00");

  @TempDir static Path directory;
  @AutoClose static SkepProcess broker;
  @AutoClose static CamundaClient rest;
  @AutoClose static CamundaClient grpc;
  private static int ids;

  /// Of the process, and of whatever else a test makes.
  final String id = "id" + ids++;

  CamundaClient client = rest;

  @BeforeAll
  static void start() {
    broker =
        new ProcessCluster(ClusterSpec.in(directory).with("zeebe.clock.controlled=true"))
            .start()
            .broker(0);
    rest = connect(true);
    grpc = connect(false);
  }

  private static CamundaClient connect(boolean isRest) {
    return CamundaClient.newClientBuilder()
        .restAddress(URI.create("http://127.0.0.1:" + broker.ports.rest()))
        .grpcAddress(URI.create(broker.grpcAddress()))
        .preferRestOverGrpc(isRest)
        .defaultRequestTimeout(Duration.ofMinutes(1))
        .build();
  }

  void use(String api) {
    client = api.equals("REST") ? rest : grpc;
  }

  /// @param step an element `step` that follows the start, with `ID` for this test's id
  String model(String step) {
    return """
        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
            targetNamespace="test">
          <message id="m" name="ID"/><signal id="s" name="ID"/>
          <process id="ID" isExecutable="true">
            <startEvent id="start"/><sequenceFlow id="flow" sourceRef="start" targetRef="step"/>%s
          </process>
        </definitions>
        """
        .formatted(step)
        .replace("\"ID\"", '"' + id + '"')
        .replace("'ID'", "'" + id + "'");
  }

  String decision() {
    return """
      <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="%1$s-all" name="d" namespace="test">
        <decision id="%1$s" name="d"><variable name="d"/><literalExpression><text>7</text></literalExpression></decision>
      </definitions>
      """
        .formatted(id);
  }

  long deploy(String step) {
    DeploymentEvent deployed =
        client.newDeployResourceCommand().addResourceStringUtf8(model(step), "a.bpmn").execute();
    return deployed.getProcesses().getFirst().getProcessDefinitionKey();
  }

  static String with(String element, String extensions, String content) {
    return "<%1$s id='step'><extensionElements>%2$s</extensionElements>%3$s</%1$s>"
        .formatted(element, extensions, content);
  }

  static String serviceTask() {
    return with("serviceTask", "<zeebe:taskDefinition type='ID'/>", "");
  }

  long create() {
    return client
        .newCreateInstanceCommand()
        .bpmnProcessId(id)
        .latestVersion()
        .execute()
        .getProcessInstanceKey();
  }

  ActivatedJob activate() {
    return client
        .newActivateJobsCommand()
        .jobType(id)
        .maxJobsToActivate(1)
        .execute()
        .getJobs()
        .getFirst();
  }

  ActivatedJob newJob() {
    create();
    return activate();
  }

  long stepOf(long instance) {
    return rest.newElementInstanceSearchRequest()
        .filter(
            f ->
                f.processInstanceKey(instance).elementId("step").state(ElementInstanceState.ACTIVE))
        .execute()
        .items()
        .getFirst()
        .getElementInstanceKey();
  }

  long incidentOf(ActivatedJob job) {
    return rest.newIncidentSearchRequest()
        .filter(f -> f.jobKey(job.getKey()))
        .execute()
        .items()
        .getFirst()
        .getIncidentKey();
  }
}
