package io.skep.adapter.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.zeebe.protocol.record.intent.ProcessInstanceIntent;
import io.camunda.zeebe.protocol.record.intent.UserTaskIntent;
import io.camunda.zeebe.protocol.record.value.AdHocSubProcessInstructionRecordValue;
import io.camunda.zeebe.protocol.record.value.DeploymentRecordValue;
import io.camunda.zeebe.protocol.record.value.JobRecordValue;
import io.camunda.zeebe.protocol.record.value.JobResultType;
import io.camunda.zeebe.protocol.record.value.MappingRuleRecordValue;
import io.camunda.zeebe.protocol.record.value.ProcessInstanceCreationRecordValue;
import io.camunda.zeebe.protocol.record.value.ProcessInstanceMigrationRecordValue;
import io.camunda.zeebe.protocol.record.value.ProcessInstanceModificationRecordValue;
import io.camunda.zeebe.protocol.record.value.UserRecordValue;
import io.camunda.zeebe.protocol.record.value.UserTaskRecordValue;
import io.camunda.zeebe.protocol.record.value.VariableDocumentRecordValue;
import io.camunda.zeebe.protocol.record.value.VariableDocumentUpdateSemantic;
import io.skep.domain.directory.Identity;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.directory.DirectoryCommand.CreateIdentity;
import io.skep.domain.engine.admin.directory.DirectoryCommand.DeleteAuthorization;
import io.skep.domain.engine.admin.directory.DirectoryEvent.Change;
import io.skep.domain.engine.admin.directory.DirectoryEvent.IdentityChanged;
import io.skep.domain.engine.operation.modification.ModificationCommand.Activation;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ScopeVariables;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ActivateActivities;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.engine.process.usertask.UserTaskCommand.AssignUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.UpdateUserTask;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Record values as an exporter reads them through the protocol's interfaces.
@Timeout(180)
class ProtocolValuesTest {
  @TempDir Path directory;

  private static JsonObject json(String text) {
    return JsonObject.parse(text.getBytes(UTF_8));
  }

  /// The first record that an exporter is given.
  private io.camunda.zeebe.protocol.record.Record<?> exported(Object... contents) {
    String id = UUID.randomUUID().toString();
    var given = TestExporter.script(id).given;
    try (var partitions = new LedPartitions(directory.resolve(id), TestExporter.settings(id))) {
      partitions.start().lead().bring(contents);
      Patience.await("a record", () -> !given.isEmpty());
    }
    return given.getFirst();
  }

  /// The value in the JSON lines, which can have more than the protocol's interface.
  private static String lineOf(Command command) {
    JsonLine line = new JsonLine().begin();
    CommandVocabulary.of(command).value().accept(line);
    return line.endText();
  }

  private <T> T value(Class<T> type, Object content) {
    return type.cast(exported(content).getValue());
  }

  @Test
  void shouldGiveTheIntentsOfSuspensions() {
    var first = exported(new SuspendProcessInstance(1), new CancelProcessInstance(1));

    assertEquals(ProcessInstanceIntent.SUSPEND, first.getIntent());
  }

  @Test
  void shouldExposeAUserWithoutThePassword() {
    var user = new Identity.User(3, "ada", "Ada", "ada@example.com", "hash");

    for (Object content :
        List.of(new CreateIdentity(user), new IdentityChanged(Change.CREATED, user))) {
      var value = value(UserRecordValue.class, content);
      assertEquals(3, value.getUserKey());
      assertEquals("ada@example.com", value.getEmail());
      assertEquals("", value.getPassword());
    }
  }

  @Test
  void shouldPassOverRecordsWhoseInterfacesCannotBeLoaded() {
    var first =
        exported(
            new CreateIdentity(new Identity.Group(0, "sales", "Sales", "")),
            new CreateIdentity(new Identity.Role(0, "clerk", "Clerk", "")),
            new CreateIdentity(new Identity.Tenant(0, "blue", "Blue", "")),
            new DeleteAuthorization(1),
            new CreateIdentity(new Identity.MappingRule(0, "staff", "Staff", "org", "us")));

    assertEquals("us", ((MappingRuleRecordValue) first.getValue()).getClaimValue());
  }

  @Test
  void shouldExposeTheMappingsOfAMigration() {
    var command = new MigrateProcessInstance(1, 2, List.of(new Mapping("old", "new")));

    var value = value(ProcessInstanceMigrationRecordValue.class, command);

    assertEquals(2, value.getTargetProcessDefinitionKey());
    assertEquals("old", value.getMappingInstructions().getFirst().getSourceElementId());
    assertEquals("new", value.getMappingInstructions().getFirst().getTargetElementId());
  }

  @Test
  void shouldExposeTheInstructionsOfAModification() {
    var variables = new ScopeVariables("scope", json("{\"a\":1}"));
    var activation = new Activation("task", 7, List.of(variables));
    var command = new ModifyProcessInstance(1, List.of(activation), List.of(9L));

    var value = value(ProcessInstanceModificationRecordValue.class, command);

    var activate = value.getActivateInstructions().getFirst();
    assertEquals("task", activate.getElementId());
    assertEquals(7, activate.getAncestorScopeKey());
    assertEquals("scope", activate.getVariableInstructions().getFirst().getElementId());
    assertEquals(Map.of("a", 1), activate.getVariableInstructions().getFirst().getVariables());
    assertEquals(9, value.getTerminateInstructions().getFirst().getElementInstanceKey());
  }

  @Test
  void shouldExposeTheStartAndRuntimeInstructionsOfACreation() {
    var create = new CreateProcessInstance("order", -1, -1, JsonObject.empty(), null, "t");
    var details = new InstanceDetails(List.of(), "", List.of("last"));
    var command = create.with(List.of("first"), details);

    var value = value(ProcessInstanceCreationRecordValue.class, command);

    assertEquals("order", value.getBpmnProcessId());
    assertEquals("first", value.getStartInstructions().getFirst().getElementId());
    assertEquals("last", value.getRuntimeInstructions().getFirst().getAfterElementId());
  }

  @Test
  void shouldWriteAVersionTagOnlyIfACreationHasOne() {
    var create = new CreateProcessInstance("order", -1, -1, JsonObject.empty(), null, "t");

    for (var untagged : List.of(create, create.with(List.of("first"), null)))
      assertFalse(lineOf(untagged).contains("versionTag"));
    String tagged = lineOf(create.tagged("v2"));
    assertTrue(tagged.contains("\"versionTag\":\"v2\""), tagged);
  }

  @Test
  void shouldExposeTheChangesOfAUserTask() {
    var changes = json("{\"candidateUsers\":[\"ada\"],\"priority\":7,\"dueDate\":null}");

    var value = value(UserTaskRecordValue.class, new UpdateUserTask(1, changes, ""));

    assertEquals(List.of("ada"), value.getCandidateUsersList());
    assertEquals(7, value.getPriority());
    assertEquals(List.of("candidateUsers", "priority"), value.getChangedAttributes());
  }

  @Test
  void shouldKeepTheTypesOfTheProtocolThoughChangesAreWrong() {
    var changes = json("{\"candidateUsers\":3,\"priority\":\"high\",\"a\\\"b\":1}");

    var value = value(UserTaskRecordValue.class, new UpdateUserTask(1, changes, ""));

    assertEquals(List.of(), value.getCandidateUsersList());
    assertEquals(-1, value.getPriority());
  }

  @Test
  void shouldDistinguishAClaimFromAnAssignment() {
    assertEquals(UserTaskIntent.CLAIM, exported(new AssignUserTask(1, "a", false, "")).getIntent());
    assertEquals(UserTaskIntent.ASSIGN, exported(new AssignUserTask(1, "a", true, "")).getIntent());
  }

  @Test
  void shouldExposeTheScopeOfAVariableUpdate() {
    var value = value(VariableDocumentRecordValue.class, new SetVariables(4, json("{}"), true));

    assertEquals(4, value.getScopeKey());
    assertEquals(VariableDocumentUpdateSemantic.LOCAL, value.getUpdateSemantics());
  }

  @Test
  void shouldNameWhatIsToBeDeployed() {
    var command = new DeployResources(List.of(new Resource("a.bpmn", new byte[3])), "t");

    var value = value(DeploymentRecordValue.class, command);

    assertEquals("a.bpmn", value.getResources().getFirst().getResourceName());
  }

  @Test
  void shouldExposeTheAdHocActivitiesToActivate() {
    var command = new ActivateActivities(4, List.of(new Activity("a", json("{}"))), false);

    var value = value(AdHocSubProcessInstructionRecordValue.class, command);

    assertEquals("a", value.getActivateElements().getFirst().getElementId());
  }

  @Test
  void shouldExposeTheResultOfAJob() {
    var corrects = new JobResult(false, "", json("{\"assignee\":\"ada\"}"));
    var chooses = new JobResult(List.of(new Activity("a", json("{}"))), false, true);

    var corrected = value(JobRecordValue.class, new CompleteJob(1, json("{}"), corrects));
    var chosen = value(JobRecordValue.class, new CompleteJob(1, json("{}"), chooses));

    assertEquals(JobResultType.USER_TASK, corrected.getResult().getType());
    assertEquals(List.of("assignee"), corrected.getResult().getCorrectedAttributes());
    assertEquals("ada", corrected.getResult().getCorrections().getAssignee());
    assertEquals(JobResultType.AD_HOC_SUB_PROCESS, chosen.getResult().getType());
    assertEquals("a", chosen.getResult().getActivateElements().getFirst().getElementId());
    assertTrue(chosen.getResult().isCancelRemainingInstances());
  }
}
