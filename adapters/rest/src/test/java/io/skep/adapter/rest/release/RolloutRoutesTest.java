package io.skep.adapter.rest.release;

import static io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutVersion.KEEP_SHARE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.rest.command.FakeEngine;
import io.skep.adapter.rest.http.TestClient;
import io.skep.domain.engine.Answer.InstanceCreated;
import io.skep.domain.engine.Answer.ResourcesDeployed;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.rollout.GuardFinding;
import io.skep.domain.engine.process.deployment.rollout.ListedVersion;
import io.skep.domain.engine.process.deployment.rollout.ReleaseStatus;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.PromoteVersion;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollBackToVersion;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutVersion;
import io.skep.domain.engine.process.deployment.rollout.RolloutFigures;
import io.skep.domain.engine.process.deployment.rollout.RolloutGuard;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.port.in.TenantScope;
import io.skep.port.in.rollout.ProcessRollouts;
import io.skep.port.out.Reply.Answered;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Rollouts, staged deployments and version tags: from requests to commands, and back.
class RolloutRoutesTest {
  private static final String TENANT = "<default>";
  private static final String ORDER = " /v2/rollouts/order";
  private static final RolloutFigures FIGURES = new RolloutFigures(20, 7);
  private static final GuardFinding FINDING =
      new GuardFinding(
          GuardFinding.Reason.NO_WORKER,
          "order",
          2,
          "charge",
          false,
          new GuardFinding.Rate(20, 13),
          new GuardFinding.Rate(30, 1),
          "pay",
          60_000,
          new RolloutGuard(250, 20),
          3);
  private static final ReleaseStatus STOPPED =
      new ReleaseStatus(
          TENANT,
          "order",
          new ListedVersion(1, 11, "", 10),
          List.of(new ReleaseStatus.Withheld(new ListedVersion(2, 13, "next", 12), true)),
          new Rollout(
                  14,
                  2,
                  13,
                  11,
                  10_000,
                  "=vip",
                  new RolloutGuard(250, 20),
                  1_000,
                  0,
                  null,
                  0,
                  List.of())
              .stopped(new Rollout.GuardStop(2_000, FIGURES, FINDING)),
          FIGURES,
          List.of());

  private final FakeEngine engine = new FakeEngine();

  RolloutRoutesTest() {
    new RolloutRoutes(engine, new Stopped()).addTo(engine.table);
  }

  private final class Stopped implements ProcessRollouts {
    @Override
    public CompletionStage<List<ReleaseStatus>> list(TenantScope scope, String tenantId) {
      return completedStage(List.of(STOPPED, STOPPED));
    }

    @Override
    public CompletionStage<ReleaseStatus> status(TenantScope scope, String tenantId, String id) {
      return completedStage(STOPPED);
    }

    @Override
    public CompletionStage<ReleaseStatus> change(Command command) {
      engine.commands.add(command);
      return completedStage(STOPPED);
    }
  }

  private String call(String call, String body) {
    return engine.call(call, body.replace('\'', '"')).replace('"', '\'');
  }

  private Command commandOf(String call, String body) {
    String answer = call(call, body);
    assertTrue(answer.startsWith("200 "), answer);
    return engine.command();
  }

  @Test
  void shouldKeepWhatIsAbsentAndRemoveWhatIsNull() {
    assertEquals(
        new RollOutVersion(TENANT, "order", 0, 0, 1, "", true, null, true),
        commandOf("PATCH" + ORDER, "{'percent':0.01}"));
    assertEquals(
        new RollOutVersion(TENANT, "order", 0, 0, 0, "", false, null, false),
        commandOf("PATCH" + ORDER, "{'percent':0,'condition':null,'guard':null}"));
    assertEquals(
        new RollOutVersion(
            TENANT, "order", 3, 2, KEEP_SHARE, "vip", false, new RolloutGuard(250, 20), false),
        commandOf(
            "PATCH" + ORDER,
            "{'version':3,'expectedDefaultVersion':2,'condition':'vip','guard':{'maxIncidentPercent':2.50}}"));
  }

  @Test
  void shouldPromoteAndRollBack() {
    assertEquals(
        new PromoteVersion(TENANT, "order", 0, 0), commandOf("POST" + ORDER + "/promotion", ""));
    assertEquals(
        new RollBackToVersion(TENANT, "order", 1, 3),
        commandOf("POST" + ORDER + "/rollback", "{'version':1,'expectedDefaultVersion':3}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          PATCH /v2/rollouts/order | {'percent':null} | from 0 to 100
          PATCH /v2/rollouts/order | {'percent':'5'} | from 0 to 100
          PATCH /v2/rollouts/order | {'percent':-0.01} | from 0 to 100
          PATCH /v2/rollouts/order | {'percent':100.01} | from 0 to 100
          PATCH /v2/rollouts/order | {'percent':0.005} | two decimals
          PATCH /v2/rollouts/order | {'percent':1e30} | from 0 to 100
          PATCH /v2/rollouts/order | {'percent':5,'version':0} | 1 or more
          PATCH /v2/rollouts/order | {'condition':' '} | null to remove it
          PATCH /v2/rollouts/order | {'guard':{}} | guard.maxIncidentPercent
          PATCH /v2/rollouts/order | {'guard':{'maxIncidentPercent':1,'min':2}} | guard.min
          PATCH /v2/rollouts/order | {'share':5} | no such property
          POST /v2/rollouts/order/promotion | {'percent':5} | no such property
          POST /v2/rollouts/order/rollback | {'expectedDefaultVersion':0} | 1 or more
          POST /v2/rollouts/order/rollback?version=1 | {} | unknown parameter
          POST /v2/rollouts/order/rollback?tenantId=blue | {} | multi-tenancy is disabled
          POST /v2/process-instances | {'processDefinitionId':'a','processDefinitionVersionTag':''} | a version tag
          POST /v2/process-instances | {'processDefinitionKey':1,'processDefinitionVersionTag':'v'} | also a key
          POST /v2/process-instances | {'processDefinitionId':'a','processDefinitionVersion':2,'processDefinitionVersionTag':'v'} | or a version
          """)
  void shouldRefuseWhatItCannotHonor(String call, String body, String reason) {
    // when
    String answer = call(call, body);

    // then
    assertTrue(answer.startsWith("400 ") && answer.contains(reason), answer);
    assertEquals(List.of(), engine.commands);
  }

  @Test
  void shouldWriteTheStatus() {
    String status =
        "{'processDefinitionId':'order','tenantId':'<default>',"
            + "'defaultVersion':{'version':1,'processDefinitionKey':'11','versionTag':null,'deploymentKey':'10'},"
            + "'withheldVersions':[{'version':2,'processDefinitionKey':'13','versionTag':'next','deploymentKey':'12','state':'STAGED'}],"
            + "'rollout':{'state':'STOPPED_BY_GUARD','version':2,'processDefinitionKey':'13','versionTag':'next','deploymentKey':'12',"
            + "'percent':100,'condition':'=vip','guard':{'maxIncidentPercent':2.5,'minInstances':20},"
            + "'startDate':'1970-01-01T00:00:01.000Z','instances':20,'withIncidents':7,"
            + "'guardStop':{'date':'1970-01-01T00:00:02.000Z',"
            + "'message':'The guard has stopped the rollout: 13 of 20 instances of version 2 of order that reached 'charge' "
            + "have waited for a worker for more than 1 minute, against 1 of 30 in the default version at 'pay', "
            + "and the limit is 2.5 % (counted on partition 3 alone).',"
            + "'reason':'NO_WORKER','processDefinitionId':'order','elementId':'charge',"
            + "'candidate':{'elementId':'charge','instances':20,'affected':13},"
            + "'baseline':{'elementId':'pay','instances':30,'affected':1},'waitedMs':60000,'partitionId':3}},"
            + "'warnings':[]}";

    assertEquals("200 " + status, call("GET" + ORDER, ""));
    assertEquals("200 {'items':[" + status + "," + status + "]}", call("GET /v2/rollouts", ""));
  }

  @Test
  void shouldKeepTheVersionTagBesideOtherDetails() {
    // given
    engine.reply = new Answered(new InstanceCreated(11, "order", 3, 12, TENANT, List.of(), ""));

    // when
    Command command =
        commandOf(
            "POST /v2/process-instances",
            "{'processDefinitionId':'order','processDefinitionVersion':-1,'processDefinitionVersionTag':'next','businessId':'7'}");

    // then
    assertEquals("next", ((CreateProcessInstance) command).versionTag());
  }

  private String deploy(String query, String... stagedValues) {
    var form = new StringBuilder();
    for (String value : stagedValues)
      form.append(
          "--X\r\nContent-Disposition: form-data; name=\"staged\"\r\n\r\n" + value + "\r\n");
    form.append("--X\r\nContent-Disposition: form-data; name=\"resources\"; filename=\"a.bpmn\"");
    form.append("\r\n\r\n<x/>\r\n--X--\r\n");
    return TestClient.send(
            engine.table,
            "POST /v2/deployments" + query,
            "multipart/form-data; boundary=X",
            form.toString().getBytes(UTF_8))
        .answer();
  }

  @Test
  void shouldReportWhetherADeploymentWasStagedOnlyIfItAskedForThat() {
    engine.reply =
        new Answered(new ResourcesDeployed(5, List.of(), TENANT, List.of(), true, List.of()));
    assertTrue(deploy("", "true").endsWith("[],\"isStaged\":true}"));
    assertTrue(((DeployResources) engine.command()).isStaged());

    engine.reply = new Answered(new ResourcesDeployed(5, List.of(), TENANT, List.of()));
    assertTrue(deploy("", "true").endsWith("[],\"isStaged\":false}"));
    assertEquals(deploy(""), deploy("", "false"));
    assertTrue(deploy("").endsWith("\"deployments\":[]}"));
  }

  @Test
  void shouldNotReleaseADeploymentThatMayBeMeantToBeStaged() {
    for (String answer :
        List.of(
            deploy("", "yes"), deploy("", ""), deploy("", "true", "false"), deploy("?staged=true")))
      assertTrue(answer.startsWith("400 ") && answer.contains("staged"), answer);
    assertEquals(List.of(), engine.commands);
  }
}
