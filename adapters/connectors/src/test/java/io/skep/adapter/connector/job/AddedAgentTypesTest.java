package io.skep.adapter.connector.job;

import static io.skep.adapter.connector.job.WorkerRig.take;
import static io.skep.adapter.connector.setting.ConnectorSettings.AI_AGENT_SUB_PROCESS;
import static io.skep.adapter.connector.setting.ConnectorSettings.AI_AGENT_SUB_PROCESS_2;
import static io.skep.adapter.connector.setting.ConnectorSettings.AI_AGENT_TASK;
import static io.skep.adapter.connector.setting.ConnectorSettings.AI_AGENT_TASK_2;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.bpmn.ResourceReader_Factory;
import io.skep.adapter.connector.ConnectorWarnings;
import io.skep.adapter.connector.setting.AddedAgentTypes;
import io.skep.adapter.connector.setting.OptionalConnector;
import io.skep.domain.engine.Answer.ResourcesDeployed;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.UpgradeOrigin;
import io.skep.domain.expression.ProcessReader;
import io.skep.port.in.DeploymentWarnings.Warning;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Workers;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddedAgentTypesTest {
  private final BlockingQueue<Thread> readers = new LinkedBlockingQueue<>();
  private volatile CompletionStage<UpgradeOrigin> origin;

  private WorkerRig gateway(boolean takesAll) {
    return new WorkerRig(
        false,
        List.of(),
        "127.0.0.1",
        Set.of(OptionalConnector.AI_AGENT),
        "http://127.0.0.1:1",
        () -> {
          CompletionStage<UpgradeOrigin> answer = origin;
          readers.add(Thread.currentThread());
          return answer;
        },
        takesAll);
  }

  private void comeFrom(ModelRules rules) {
    origin = completedFuture(new UpgradeOrigin(rules));
  }

  private static void assertPolled(WorkerRig rig, String... types) {
    for (String type : types) assertEquals(type, take(rig.polls(type)).command().type());
  }

  @ParameterizedTest
  @CsvSource({", false", "RELEASE_0_5, false", "RELEASE_0_4, true"})
  void shouldTakeThemInOtherClustersOrIfConfigured(ModelRules rules, boolean takesAll) {
    comeFrom(rules);

    try (var rig = gateway(takesAll)) {
      assertPolled(rig, AI_AGENT_TASK_2, AI_AGENT_SUB_PROCESS_2);
      assertEquals(List.of(), warnings(rig, Set.of()));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldLeaveThemWhileTheOriginIs04OrUnknown(boolean isKnown) {
    // given
    if (isKnown) comeFrom(ModelRules.RELEASE_0_4);
    else origin = failedFuture(new IllegalStateException("no leader"));

    try (var rig = gateway(false)) {
      // when: both pollers have decided, and one of them twice
      for (int i = 0; i < 3; i++) take(readers);

      // then
      assertPolled(rig, AI_AGENT_TASK, AI_AGENT_SUB_PROCESS);
      assertTrue(rig.polls(AI_AGENT_TASK_2).isEmpty());
      assertTrue(rig.polls(AI_AGENT_SUB_PROCESS_2).isEmpty());

      // when
      comeFrom(ModelRules.RELEASE_0_5);

      // then
      assertPolled(rig, AI_AGENT_TASK_2, AI_AGENT_SUB_PROCESS_2);
    }
  }

  @Test
  void shouldNameTheKeyInADeploymentUnlessAnotherWorkerServesTheType() {
    comeFrom(ModelRules.RELEASE_0_4);

    try (var rig = gateway(false)) {
      String warning = warnings(rig, Set.of()).getFirst().message();

      assertTrue(warning.contains("Set " + AddedAgentTypes.KEY + "=true"), warning);
      assertEquals(List.of(), warnings(rig, Set.of(AI_AGENT_TASK_2)));
    }
  }

  private List<Warning> warnings(WorkerRig rig, Set<String> askedFor) {
    String model =
        """
        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
            xmlns:z="http://camunda.org/schema/zeebe/1.0" targetNamespace="t">
          <process id="p" isExecutable="true">
            <startEvent id="s"/><sequenceFlow id="f" sourceRef="s" targetRef="t"/>
            <serviceTask id="t"><extensionElements><z:taskDefinition type="%s"/></extensionElements></serviceTask>
          </process>
        </definitions>"""
            .formatted(AI_AGENT_TASK_2);
    var file = new Resource("p.bpmn", model.getBytes(UTF_8));
    var process = new DeployedProcess("p", 1, 1, file, "<default>", false);
    var workers =
        new Workers() {
          @Override
          public CompletionStage<Overview> overview(TenantScope scope, long windowMs, String type) {
            throw new UnsupportedOperationException();
          }

          @Override
          public CompletionStage<Set<String>> askedFor(String tenantId) {
            return completedFuture(askedFor);
          }
        };
    ProcessReader reader = ResourceReader_Factory.newInstance();
    // The first reading loads the parser, which can outlast the wait for warnings.
    var _ = reader.read(file.name(), file.content());
    return new ConnectorWarnings(
            rig.core().settings(), reader, workers, () -> origin, _ -> List.of())
        .of(List.of(file), new ResourcesDeployed(2, List.of(process), "<default>", List.of()))
        .toCompletableFuture()
        .join();
  }
}
