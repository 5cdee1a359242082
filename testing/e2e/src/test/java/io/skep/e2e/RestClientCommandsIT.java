package io.skep.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.camunda.client.api.command.ProblemException;
import io.camunda.client.api.search.enums.GlobalTaskListenerEventType;
import io.camunda.client.api.search.enums.OwnerType;
import io.camunda.client.api.search.enums.PermissionType;
import io.camunda.client.api.search.enums.ResourceType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The commands that only REST has.
@Tag("slow")
@Tag("api")
class RestClientCommandsIT extends ClientCommands {
  @Test
  void shouldWorkOnUserTasks() {
    deploy(with("userTask", "<zeebe:userTask/>", ""));
    create();
    create();
    var tasks =
        client.newUserTaskSearchRequest().filter(f -> f.bpmnProcessId(id)).execute().items();
    long least = tasks.get(0).getUserTaskKey();
    long most = tasks.get(1).getUserTaskKey();

    client.newAssignUserTaskCommand(least).assignee("ada").execute();
    client
        .newAssignUserTaskCommand(most)
        .assignee("ada")
        .allowOverride(false)
        .action("claim")
        .execute();
    client.newUnassignUserTaskCommand(least).execute();
    client.newUpdateUserTaskCommand(least).action("look").execute();
    client
        .newUpdateUserTaskCommand(least)
        .clearDueDate()
        .clearFollowUpDate()
        .clearCandidateGroups()
        .clearCandidateUsers()
        .execute();
    client
        .newUpdateUserTaskCommand(most)
        .action("plan")
        .dueDate(DATE)
        .followUpDate(DATE)
        .candidateGroups("g")
        .candidateUsers("u")
        .priority(7)
        .execute();
    client.newCompleteUserTaskCommand(least).execute();
    client.newCompleteUserTaskCommand(most).action("done").variables(VARIABLES).execute();

    assertEquals(7, client.newUserTaskGetRequest(most).execute().getPriority());
  }

  @Test
  void shouldBeginBatches() {
    long process = deploy(serviceTask());
    var batch =
        client
            .newCreateBatchOperationCommand()
            .processInstanceCancel()
            .filter(f -> f.processDefinitionId(id))
            .execute();
    client
        .newCreateBatchOperationCommand()
        .deleteProcessInstance()
        .filter(f -> f.processDefinitionId(id))
        .execute();
    client
        .newCreateBatchOperationCommand()
        .resolveIncident()
        .filter(f -> f.processDefinitionId(id))
        .execute();
    client
        .newCreateBatchOperationCommand()
        .migrateProcessInstance()
        .targetProcessDefinitionKey(process)
        .addMappingInstruction("step", "step")
        .filter(f -> f.processDefinitionId(id))
        .execute();
    client
        .newCreateBatchOperationCommand()
        .modifyProcessInstance()
        .addMoveInstruction("step", "step")
        .filter(f -> f.processDefinitionId(id))
        .execute();
    client
        .newCreateBatchOperationCommand()
        .deleteDecisionInstance()
        .filter(f -> f.decisionDefinitionId(id))
        .execute();

    // A batch of nothing has ended at once, so these are understood and find nothing to do.
    String key = batch.getBatchOperationKey();
    for (var command :
        List.of(
            client.newSuspendBatchOperationCommand(key),
            client.newResumeBatchOperationCommand(key),
            client.newCancelBatchOperationCommand(key)))
      assertEquals(404, assertThrows(ProblemException.class, command::execute).code());
  }

  @Test
  void shouldKeepDocuments() throws Exception {
    var least = client.newCreateDocumentCommand().content("hello").execute();
    var most =
        client
            .newCreateDocumentCommand()
            .content("hello")
            .documentId(id)
            .storeId(least.getStoreId())
            .contentType("text/plain")
            .fileName("a.txt")
            .timeToLive(Duration.ofDays(1))
            .customMetadata("a", 1)
            .processDefinitionId(id)
            .processInstanceKey(1)
            .execute();
    var few =
        client
            .newCreateDocumentBatchCommand()
            .addDocument()
            .content("a")
            .fileName("a")
            .done()
            .execute();
    var many =
        client
            .newCreateDocumentBatchCommand()
            .storeId(least.getStoreId())
            .processDefinitionId(id)
            .processInstanceKey(1)
            .addDocument()
            .content("a")
            .contentType("text/plain")
            .fileName("a.txt")
            .timeToLive(LONG)
            .customMetadata("a", 1)
            .done()
            .addDocument()
            .content("b")
            .fileName("b")
            .done()
            .execute();
    assertEquals(3, few.getCreatedDocuments().size() + many.getCreatedDocuments().size());

    try (var content = client.newDocumentContentGetRequest(least).execute()) {
      assertEquals("hello", new String(content.readAllBytes(), UTF_8));
    }
    client.newCreateDocumentLinkCommand(least.getDocumentId()).execute();
    client.newCreateDocumentLinkCommand(most).timeToLive(LONG).execute();
    client.newDeleteDocumentCommand(least.getDocumentId()).execute();
    client.newDeleteDocumentCommand(most).execute();
  }

  @Test
  void shouldChangeWhatHoldsForTheWholeCluster() {
    client.newGloballyScopedClusterVariableCreateRequest().create(id, 1).execute();
    client.newGloballyScopedClusterVariableUpdateRequest().update(id, VARIABLES).execute();
    client.newGloballyScopedClusterVariableDeleteRequest().delete(id).execute();
    client.newTenantScopedClusterVariableCreateRequest(TENANT).create(id, "a").execute();
    client.newTenantScopedClusterVariableUpdateRequest(TENANT).update(id, List.of(1)).execute();
    client.newTenantScopedClusterVariableDeleteRequest(TENANT).delete(id).execute();

    var all = GlobalTaskListenerEventType.ALL;
    client.newCreateGlobalTaskListenerRequest().id("least").type(id).eventType(all).execute();
    client
        .newCreateGlobalTaskListenerRequest()
        .id("most")
        .type(id)
        .eventTypes(all)
        .retries(2)
        .afterNonGlobal()
        .priority(7)
        .execute();
    client.newUpdateGlobalTaskListenerRequest("least").type(id).eventType(all).execute();
    client
        .newUpdateGlobalTaskListenerRequest("most")
        .type(id)
        .eventTypes(all)
        .retries(1)
        .beforeNonGlobal()
        .priority(8)
        .execute();
    for (String listener : List.of("least", "most"))
      client.newDeleteGlobalTaskListenerRequest(listener).execute();

    client.newPinClockCommand().time(Instant.now()).execute();
    client.newResetClockCommand().execute();
  }

  @Test
  void shouldChangeTheDirectory() {
    client.newCreateUserCommand().username("least").password("a long secret").execute();
    client
        .newCreateUserCommand()
        .username(id)
        .password("a long secret")
        .name("Ada")
        .email("ada@example.com")
        .execute();
    client.newUpdateUserCommand("least").execute();
    client
        .newUpdateUserCommand(id)
        .name("Ada L.")
        .email("al@example.com")
        .password("another secret")
        .execute();
    client.newCreateGroupCommand().groupId("least").name("n").execute();
    client.newCreateGroupCommand().groupId(id).name("n").description("d").execute();
    client.newUpdateGroupCommand("least").name("m").description("").execute();
    client.newCreateRoleCommand().roleId("least").name("n").execute();
    client.newCreateRoleCommand().roleId(id).name("n").description("d").execute();
    client.newUpdateRoleCommand("least").name("m").description("e").execute();
    client.newCreateTenantCommand().tenantId("least").name("n").execute();
    client.newCreateTenantCommand().tenantId(id).name("n").description("d").execute();
    client.newUpdateTenantCommand("least").name("m").execute();
    client.newUpdateTenantCommand(id).name("m").description("e").execute();
    client
        .newCreateMappingRuleCommand()
        .mappingRuleId(id)
        .name("n")
        .claimName("c")
        .claimValue("v")
        .execute();
    client.newUpdateMappingRuleCommand(id).name("m").claimName("d").claimValue("w").execute();

    long authorization =
        client
            .newCreateAuthorizationCommand()
            .ownerId(id)
            .ownerType(OwnerType.USER)
            .resourceId("*")
            .resourceType(ResourceType.RESOURCE)
            .permissionTypes(PermissionType.CREATE)
            .execute()
            .getAuthorizationKey();
    client
        .newUpdateAuthorizationCommand(authorization)
        .ownerId(id)
        .ownerType(OwnerType.GROUP)
        .resourcePropertyName("assignee")
        .resourceType(ResourceType.USER_TASK)
        .permissionTypes(PermissionType.READ)
        .execute();
    client.newDeleteAuthorizationCommand(authorization).execute();

    client.newAssignUserToGroupCommand().username(id).groupId(id).execute();
    client.newAssignClientToGroupCommand().clientId(id).groupId(id).execute();
    client.newAssignMappingRuleToGroupCommand().mappingRuleId(id).groupId(id).execute();
    client.newAssignRoleToUserCommand().roleId(id).username(id).execute();
    client.newAssignRoleToClientCommand().roleId(id).clientId(id).execute();
    client.newAssignRoleToGroupCommand().roleId(id).groupId(id).execute();
    client.newAssignRoleToMappingRuleCommand().roleId(id).mappingRuleId(id).execute();
    client.newAssignRoleToTenantCommand().roleId(id).tenantId(id).execute();
    client.newAssignUserToTenantCommand().username(id).tenantId(id).execute();
    client.newAssignClientToTenantCommand().clientId(id).tenantId(id).execute();
    client.newAssignGroupToTenantCommand().groupId(id).tenantId(id).execute();
    client.newAssignMappingRuleToTenantCommand().mappingRuleId(id).tenantId(id).execute();
    assertEquals(1, client.newUsersByTenantSearchRequest(id).execute().items().size());
    client.newUnassignUserFromGroupCommand().username(id).groupId(id).execute();
    client.newUnassignClientFromGroupCommand().clientId(id).groupId(id).execute();
    client.newUnassignMappingRuleFromGroupCommand().mappingRuleId(id).groupId(id).execute();
    client.newUnassignRoleFromUserCommand().roleId(id).username(id).execute();
    client.newUnassignRoleFromClientCommand().roleId(id).clientId(id).execute();
    client.newUnassignRoleFromGroupCommand().roleId(id).groupId(id).execute();
    client.newUnassignRoleFromMappingRuleCommand().roleId(id).mappingRuleId(id).execute();
    client.newUnassignRoleFromTenantCommand().roleId(id).tenantId(id).execute();
    client.newUnassignUserFromTenantCommand().username(id).tenantId(id).execute();
    client.newUnassignClientFromTenantCommand().clientId(id).tenantId(id).execute();
    client.newUnassignGroupFromTenantCommand().groupId(id).tenantId(id).execute();
    client.newUnassignMappingRuleFromTenantCommand().mappingRuleId(id).tenantId(id).execute();

    client.newDeleteMappingRuleCommand(id).execute();
    client.newDeleteTenantCommand(id).execute();
    client.newDeleteRoleCommand(id).execute();
    client.newDeleteGroupCommand(id).execute();
    client.newDeleteUserCommand(id).execute();
  }
}
