package io.skep.cli.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.api.Json;
import io.skep.cli.FakeApi;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AccessCommandsTest {
  private final FakeApi api = new FakeApi();

  AccessCommandsTest() throws IOException {}

  @AfterEach
  void close() {
    api.close();
  }

  @Test
  void shouldGrantOnAnIdAndOnAPropertyOfTasks() throws IOException {
    // given
    api.answers("POST /v2/authorizations", "{\"authorizationKey\":\"7\"}");

    // when
    var result = api.type("grant", "mapping-rule:eu", "message", "a:b", "create,read");
    api.type("grant", "user:ada", "user-task", "assignee", "read", "UPDATE");

    // then
    assertEquals("Granted, as authorization 7", result.out().strip());
    assertEquals(
        Json.MAPPER.readTree(
            """
            {"ownerType":"MAPPING_RULE","ownerId":"eu","resourceType":"MESSAGE","resourceId":"a:b",
             "permissionTypes":["CREATE","READ"]}"""),
        api.requests.getFirst().json());
    assertEquals(
        Json.MAPPER.readTree(
            """
            {"ownerType":"USER","ownerId":"ada","resourceType":"USER_TASK",
             "resourcePropertyName":"assignee","permissionTypes":["READ","UPDATE"]}"""),
        api.requests.getLast().json());
  }

  @Test
  void shouldChangeMembersAndRevoke() {
    // when
    api.type("member", "group:north/east 1", "user:a+b");
    api.type("member", "role:admin", "group:it", "--unassign");
    api.type("revoke", "7");

    // then
    assertEquals(
        List.of(
            "PUT /v2/groups/north%2Feast%201/users/a%2Bb",
            "DELETE /v2/roles/admin/groups/it", "DELETE /v2/authorizations/7"),
        api.requests.stream().map(FakeApi.Request::line).toList());
  }

  @Test
  void shouldSendNothingForWhatMakesNoSense() {
    for (String typed :
        List.of(
            "grant ada message * read",
            "grant tenant:blue message * read",
            "grant user:ada message *",
            "member group:a group:b",
            "member group:a user:.. --unassign",
            "why user:ada message read",
            "directory people")) {
      // when
      var result = api.type(typed.split(" ", -1));

      // then
      assertEquals(2, result.code(), typed);
    }
    assertEquals(List.of(), api.requests);
  }

  @Test
  void shouldTellWhyNotAndWhatComesNear() {
    // given
    api.answers(
        "POST /v2/authorizations/explanation",
        """
        {"allowed":false,"missing":"Nothing grants it.","groups":["sales"],"reasons":[],"nearMisses":[{
          "chain":[{"type":"USER","id":"ada"},{"type":"GROUP","id":"sales"},{"type":"ROLE","id":"clerk"}],
          "authorization":{"authorizationKey":"7","resourceType":"MESSAGE","resourceId":"paid",
            "resourcePropertyName":null,"permissionTypes":["CREATE","READ"]}}]}""");

    // when
    var result = api.type("why", "user:ada", "message", "sent", "read");

    // then
    assertEquals(
        """
        No
        Nothing grants it.
        Groups: sales
        These are about another resource or another permission:
        KEY  FROM                      TYPE     RESOURCE  PERMISSIONS
        7    group:sales > role:clerk  MESSAGE  paid      CREATE, READ
        """,
        result.out());
  }

  @Test
  void shouldListEntriesAndMembersOfAllKinds() {
    // given
    api.answers("POST /v2/groups/search", "{\"items\":[{\"groupId\":\"it\",\"name\":\"IT\"}]}");
    api.answers("POST /v2/groups/it/users/search", "{\"items\":[{\"username\":\"ada\"}]}");
    api.answers("POST /v2/groups/it/clients/search", "{\"items\":[{\"clientId\":\"job\"}]}");

    // when
    var groups = api.type("directory", "groups");
    var members = api.type("directory", "group:it");

    // then
    assertTrue(groups.out().contains("GROUP ID  NAME  DESCRIPTION\nit        IT"), groups.out());
    assertEquals("MEMBER\nuser:ada\nclient:job\n", members.out());
  }
}
