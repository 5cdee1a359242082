package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.bootstrap.BrokerWithCallers.Answer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Saved views through the REST API, with stored users who have only the role `work`. Each test
/// uses its own page.
@Tag("slow")
@Tag("access")
class SavedViewsApiTest {
  private static final String VIEWS = "/v2/saved-views";
  private static BrokerWithPasswords broker;

  @BeforeAll
  static void start(@TempDir Path directory) {
    broker = new BrokerWithPasswords(directory);
    for (String tenant : List.of("blue", "green", "<all>"))
      run("POST /v2/tenants", "{'tenantId':'%s','name':'A tenant'}".formatted(tenant));
    run("PUT /v2/tenants/%3Call%3E/users/root", "");
    createClerk("ada", "blue");
    createClerk("bob", "blue");
    createClerk("eve", "green");
    run("POST /v2/groups", "{'groupId':'sales','name':'Sales'}");
    for (String user : List.of("bob", "eve")) run("PUT /v2/groups/sales/users/" + user, "");
  }

  @AfterAll
  static void stop() {
    if (broker != null) broker.close();
  }

  private static JsonNode run(String call, String body) {
    return broker.send("root", call, body).json();
  }

  private static void createClerk(String name, String tenant) {
    run(
        "POST /v2/users",
        "{'username':'%s','password':'%s'}".formatted(name, BrokerWithPasswords.PASSWORD));
    run("PUT /v2/roles/work/users/" + name, "");
    run("PUT /v2/tenants/%s/users/%s".formatted(tenant, name), "");
  }

  private static String create(String user, String body) {
    return broker.send(user, "POST " + VIEWS, body).json().get("savedViewKey").asText();
  }

  private static List<String> names(String user, String query) {
    return broker.send(user, "GET " + VIEWS + "?" + query, "").json().findValuesAsText("name");
  }

  private static void assertRefused(int status, String part, Answer answer) {
    assertEquals(status, answer.status(), answer::toString);
    assertTrue(answer.body().contains(part), answer::toString);
  }

  @Test
  void shouldShareAViewWithAGroupInATenantAndAuditIt() {
    // given
    String key = create("ada", "{'name':'Of Grace','path':'tasks','query':'business=grace'}");
    String view = VIEWS + "/" + key;
    assertEquals(List.of(), names("bob", "path=tasks"));
    assertRefused(404, key, broker.send("bob", "GET " + view, ""));

    // when
    String shared =
        "{'version':1,'name':'Of Grace','path':'tasks','query':'business=grace','visibility':'GROUPS','tenantId':'blue','groupIds':['sales']}";
    broker.send("ada", "PUT " + view, shared).json();

    // then
    assertEquals(
        "{'savedViewKey':'%s','version':2,'name':'Of Grace','path':'tasks','query':'business=grace','charts':[],'visibility':'GROUPS','tenantId':'blue','groupIds':['sales'],'owner':'ada','isOwn':false,'canChange':false}"
            .formatted(key),
        broker.send("bob", "GET " + view, "").body().replace('"', '\''));
    assertEquals(List.of(), names("eve", "path=tasks"));
    assertRefused(409, "it has version 2", broker.send("ada", "PUT " + view, shared));
    assertRefused(403, "save a copy", broker.send("bob", "DELETE " + view + "?version=2", ""));
    assertEquals(204, broker.send("root", "DELETE " + view + "?version=2", "").status());
    JsonNode log =
        run(
            "POST /v2/audit-logs/search",
            "{'filter':{'entityKey':'%s','result':'SUCCESS'}}".formatted(key));
    assertEquals(
        List.of(
            "saved view change: created, private",
            "saved view change: deleted, shared in tenant blue with sales",
            "saved view change: updated, shared in tenant blue with sales"),
        log.findValuesAsText("entityDescription").stream().sorted().toList());
    assertFalse(log.toString().contains("race"), log::toString);
  }

  @Test
  void shouldRefuseWhatItWouldIgnoreOrCannotHonor() {
    List<List<String>> cases =
        List.of(
            List.of("'groupIds':['sales']", "only with the visibility GROUPS"),
            List.of("'tenantId':'blue'", "only for a shared view"),
            List.of("'visibility':'PUBLIC'", "PRIVATE, TENANT or GROUPS"),
            List.of("'visibility':'TENANT'", "no tenant identifier"),
            List.of("'visibility':'GROUPS','tenantId':'blue'", "groupIds"),
            List.of("'visibility':'GROUPS','tenantId':'blue','groupIds':['sale']", "there is none"),
            List.of("'version':1", "no such property"),
            List.of("'owner':'bob'", "no such property"));
    for (List<String> each : cases) {
      String body = "{'name':'a','path':'timers',%s}".formatted(each.getFirst());
      assertRefused(400, each.getLast(), broker.send("ada", "POST " + VIEWS, body));
    }
    String foreign = "{'name':'a','path':'timers','visibility':'TENANT','tenantId':'green'}";
    assertRefused(403, "not authorized", broker.send("ada", "POST " + VIEWS, foreign));
    assertRefused(
        400, "version", broker.send("ada", "PUT " + VIEWS + "/1", "{'name':'a','path':'timers'}"));
    assertRefused(400, "version", broker.send("ada", "DELETE " + VIEWS + "/1", ""));
    assertRefused(400, "'page'", broker.send("ada", "GET " + VIEWS + "?page=timers", ""));
    assertRefused(403, "administrator", broker.send("ada", "GET " + VIEWS + "?all=true", ""));
    assertEquals(List.of(), names("root", "path=timers&all=true"));
  }

  @Test
  void shouldNotGiveTheViewsOfADeletedUserToANewOne() {
    // given
    createClerk("tim", "blue");
    create("tim", "{'name':'Private','path':'audit'}");
    String key =
        create("tim", "{'name':'Shared','path':'audit','visibility':'TENANT','tenantId':'blue'}");

    // when
    run("DELETE /v2/users/tim", "");
    createClerk("tim", "blue");

    // then
    assertEquals(List.of("Shared"), names("root", "path=audit&all=true"));
    assertRefused(403, key, broker.send("tim", "DELETE %s/%s?version=1".formatted(VIEWS, key), ""));
  }

  @Test
  void shouldListViewsWithAnErasedValueOnTheReceipt() {
    // given
    String filter =
        create(
            "ada",
            "{'name':'a','path':'instances','query':'a=100%&var=n%3D%22J%C3%BCrgen+O%27Hara%7E%22'}");
    String chart =
        create(
            "bob",
            "{'name':'b','path':'dashboard','charts':[{'title':'Of kim@example.com','type':'heat'}]}");
    create("bob", "{'name':'c','path':'instances','query':'var=n%3Dother'}");

    // when
    JsonNode receipt =
        run(
            "POST /v2/process-instances/erasure",
            "{'values':['Jürgen O\\u0027Hara~','kim@example.com']}");

    // then
    JsonNode remaining =
        receipt.findParents("place").stream()
            .filter(each -> each.get("place").asText().equals("saved-views"))
            .findAny()
            .orElseThrow(() -> new AssertionError(receipt));
    assertEquals("[\"%s\",\"%s\"]".formatted(filter, chart), remaining.get("keys").toString());
    assertEquals("MANAGED", remaining.get("reason").asText());
  }
}
