package io.skep.bootstrap.mutation;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.State;
import io.skep.domain.engine.process.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.engine.process.deployment.DeployedDecision;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.Search;
import io.skep.domain.view.DecisionDefinitionFields;
import io.skep.domain.view.DecisionRequirementsFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.FormFields;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The deployment of one file, and what must hold for it before and after a restart.
final class Trial {
  /// What means nothing to the author of a file, unless the file contains it.
  private static final Pattern UNCLEAR =
      Pattern.compile(
          "(?<!Write )\\bnull\\b|(?:Exception|Impl)\\b|@\\p{XDigit}{6}"
              + "|\\b(?:javax?|scala|com\\.sun|org\\.camunda|io\\.skep|zeebe\\.model)\\.\\w+");

  /// A cause with its place. Messages about JSON name a member instead of a line.
  private static final Pattern CAUSE =
      Pattern.compile(
          "Line=\\d+: \\S|ERROR: \\S[\\s\\S]*- Line: [1-9]|since element '|Duplicated |'id'");

  private static final int MAX_MESSAGE_CHARACTERS = 16_000;
  private static final int ROUNDS_OF_JOBS = 2;

  private final Resource file;
  private final TwoPartitions partitions;
  private final List<Long> instanceKeys = new ArrayList<>();
  private Answer.ResourcesDeployed deployed;

  Trial(Resource file, TwoPartitions partitions) {
    this.file = file;
    this.partitions = partitions;
  }

  /// Deploys the file, and uses its processes and decisions on partition 2.
  ///
  /// @return `false` if it is rejected with a clear message
  boolean deploy() {
    Answer answer = partitions.ask(1, new DeployResources(List.of(file), TENANT));
    if (answer instanceof Rejection rejection) {
      assertClear(rejection);
      return false;
    }
    deployed = assertInstanceOf(Answer.ResourcesDeployed.class, answer);
    deployed.processes().forEach(this::start);
    for (DeployedResource resource : deployed.resources())
      resource.decisions().forEach(this::evaluate);
    return true;
  }

  private void assertClear(Rejection rejection) {
    String message = rejection.message();
    assertEquals(Reason.INVALID_ARGUMENT, rejection.reason(), message);
    assertTrue(message.length() < MAX_MESSAGE_CHARACTERS, () -> "Too long: " + message);
    assertTrue(CAUSE.matcher(message).find(), () -> "No cause with its place: " + message);
    var text = new String(file.content(), UTF_8);
    for (Matcher unclear = UNCLEAR.matcher(message); unclear.find(); )
      assertTrue(text.contains(unclear.group()), () -> "'" + unclear.group() + "' in: " + message);
  }

  private void start(DeployedProcess process) {
    var create =
        new CreateProcessInstance(
            process.bpmnProcessId(), process.version(), -1, JsonObject.empty(), null, TENANT);
    Answer answer = partitions.ask(2, create);
    // A process without a none start event cannot be started by a client.
    if (answer instanceof Rejection rejection && rejection.reason() == Reason.INVALID_STATE) return;
    instanceKeys.add(assertInstanceOf(Answer.InstanceCreated.class, answer).processInstanceKey());
    for (int round = 0; round < ROUNDS_OF_JOBS; round++)
      partitions.takeJobTypes().forEach(this::completeJobs);
  }

  private void completeJobs(String type) {
    var activate = new ActivateJobs(type, "worker", 60_000, 2, List.of(), List.of(TENANT), 4 << 20);
    if (!(partitions.ask(2, activate) instanceof Answer.JobsActivated activated)) return;
    for (ActivatedJob job : activated.jobs())
      partitions.ask(2, new CompleteJob(job.key(), JsonObject.empty()));
  }

  private void evaluate(DeployedDecision decision) {
    var evaluate = new EvaluateDecision("", decision.key(), JsonObject.empty(), TENANT);
    assertInstanceOf(Answer.DecisionEvaluated.class, partitions.ask(2, evaluate));
  }

  /// Checks that both partitions have the file, and that searches find it and its instances.
  void verify() {
    for (int id : TwoPartitions.IDS) {
      State state = partitions.state(id);
      for (DeployedProcess process : deployed.processes())
        assertSameFile(state.processes().get(process.key()).deployed().resource());
      for (DeployedResource resource : deployed.resources())
        assertSameFile(state.resources().get(resource.key()).resource());
    }
    for (DeployedProcess process : deployed.processes())
      assertFound(
          Entity.PROCESS_DEFINITION,
          process.key(),
          ProcessDefinitionFields.PROCESS_DEFINITION_ID,
          process.bpmnProcessId());
    deployed.resources().forEach(this::assertFound);
    for (long key : instanceKeys)
      assertEquals(1, partitions.search(2, Search.one(Entity.PROCESS_INSTANCE, key)).hits().size());
  }

  /// Cancels the instances, which loads them from the checkpoint.
  void cancel() {
    for (long key : instanceKeys) partitions.ask(2, new CancelProcessInstance(key));
  }

  private void assertSameFile(Resource stored) {
    assertArrayEquals(file.content(), stored.content());
  }

  private void assertFound(DeployedResource resource) {
    if (resource.kind() == ResourceKind.FORM) {
      assertFound(Entity.FORM, resource.key(), FormFields.FORM_ID, resource.id());
      return;
    }
    assertFound(
        Entity.DECISION_REQUIREMENTS,
        resource.key(),
        DecisionRequirementsFields.DECISION_REQUIREMENTS_ID,
        resource.id());
    for (DeployedDecision decision : resource.decisions())
      assertFound(
          Entity.DECISION_DEFINITION,
          decision.key(),
          DecisionDefinitionFields.DECISION_DEFINITION_ID,
          decision.id());
  }

  private void assertFound(Entity entity, long key, Field idField, String id) {
    Search byKey = Search.one(entity, key);
    var byBoth = Condition.all(byKey.condition(), Condition.compare(idField, Operator.EQUAL, id));
    var hits = partitions.search(1, byKey.with(byBoth)).hits();
    assertEquals(1, hits.size(), () -> "Hits of " + entity);
    assertEquals(id, hits.getFirst().value(idField));
  }
}
