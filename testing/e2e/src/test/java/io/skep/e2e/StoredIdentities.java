package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;

/// A group with a member and an authorization, for trials that ask whether the directory is kept.
record StoredIdentities(RestApi rest) {
  /// Outlasts an outage: what a repeated call finds there already counts as made.
  void keep(String groupId) {
    make("POST", "/v2/groups", "{'groupId':'%s','name':'Kept'}".formatted(groupId));
    make("PUT", "/v2/groups/%s/clients/shop".formatted(groupId), "");
    make(
        "POST",
        "/v2/authorizations",
        "{'ownerType':'GROUP','ownerId':'%s','resourceType':'MESSAGE','resourceId':'paid','permissionTypes':['CREATE']}"
            .formatted(groupId));
  }

  private void make(String method, String path, String body) {
    var response = patiently(() -> rest.send(method, path, body.replace('\'', '"')));
    assertTrue(response.status() / 100 == 2 || response.status() == 409, response::toString);
  }

  void expect(String groupId) {
    assertEquals(
        "Kept", only("groups", "{'groupId':'%s'}".formatted(groupId)).get("name").asText());
    assertEquals("shop", only("groups/" + groupId + "/clients", "{}").get("clientId").asText());
    assertEquals(
        "paid",
        only("authorizations", "{'ownerId':'%s'}".formatted(groupId)).get("resourceId").asText());
  }

  private JsonNode only(String entity, String filter) {
    var items = SearchAnswers.search(rest, entity, filter.replace('\'', '"'));
    assertEquals(1, items.size(), () -> entity + ": " + items);
    return items.getFirst();
  }
}
