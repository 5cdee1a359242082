package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.eventually;
import static io.skep.bootstrap.cli.IncidentCases.condition;
import static io.skep.bootstrap.cli.IncidentCases.job;
import static io.skep.bootstrap.cli.Models.definitions;
import static io.skep.bootstrap.cli.Models.element;
import static io.skep.bootstrap.cli.Models.flow;
import static io.skep.bootstrap.cli.Models.process;
import static io.skep.bootstrap.cli.Models.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Groups of incidents, and the batch operations on them, through the REST API.
@Tag("slow")
@Tag("analysis")
class IncidentRepairTest {
  /// A gateway that compares `amount`, before the task `t`.
  static final String CHECK =
      definitions(
              "check",
              "<startEvent id='s'/><exclusiveGateway id='g' name='Large amount?' default='g-t'/>"
                  + task("t")
                  + flow("s", "g")
                  + condition("large", "t", "=amount > 100")
                  + flow("g", "t"))
          .replace("<process id='check'", "<process id='check' name='Check expense'");

  private static final String EACH_ITEM =
      "<multiInstanceLoopCharacteristics><extensionElements><zeebe:loopCharacteristics inputCollection='=items' inputElement='item'/></extensionElements></multiInstanceLoopCharacteristics></serviceTask>";

  @RegisterExtension final CliFixture skep = new CliFixture();

  private List<JsonNode> groups() {
    return skep.post("/v2/incidents/statistics/groups", "{}").get("items").valueStream().toList();
  }

  private static String filterOf(JsonNode group) {
    ObjectNode filter = group.deepCopy();
    return filter
        .retain("errorCause", "errorType", "tenantId", "processDefinitionId", "elementId")
        .toString();
  }

  private JsonNode preview(String update) {
    return skep.post("/v2/incidents/variable-update/dry-run", "{'all':true," + update + "}");
  }

  /// Runs a batch operation to its end, and returns the failures of its items.
  private List<String> run(String path, String body) {
    String ofBatch = "'batchOperationKey':" + skep.post(path, body).get("batchOperationKey");
    eventually(
        () ->
            assertEquals(
                0,
                items("batch-operation-items", ofBatch + ",'state':'ACTIVE'", "itemKey").size()));
    return items("batch-operation-items", ofBatch + ",'state':'FAILED'", "errorMessage");
  }

  private List<String> update(String update) {
    return run("/v2/incidents/variable-update", "{'all':true,'retry':true," + update + "}");
  }

  private List<String> items(String entity, String filter, String field) {
    return skep.post("/v2/" + entity + "/search", "{'filter':{" + filter + "}}")
        .get("items")
        .valueStream()
        .map(item -> item.get(field).asText())
        .sorted()
        .toList();
  }

  private List<String> values(String name) {
    return items("variables", "'name':'" + name + "'", "value");
  }

  private void failJobs(String... messages) {
    for (String message : messages) {
      String key = skep.activate("t", "'timeout':60000").get(0).get("jobKey").asText();
      skep.post("/v2/jobs/" + key + "/failure", "{'retries':0,'errorMessage':'" + message + "'}");
    }
  }

  private JsonNode received() {
    return skep.activate("t", "'timeout':60000").get(0).get("variables");
  }

  private static String mapping(String source, String target) {
    return job(
        "<zeebe:ioMapping><zeebe:input source='%s' target='%s'/></zeebe:ioMapping>"
            .formatted(source, target));
  }

  @Test
  void shouldGroupByTheWarningsButNotByValuesOrVersions() {
    // given
    skep.deploy(CHECK);
    skep.startThree("check");
    skep.start("check -s amount=sixty");
    skep.deploy(CHECK.replace("Large amount?", "Large?"));
    skep.start("check -s amount=seventy");

    // when
    List<JsonNode> groups = groups();

    // then
    assertEquals(
        List.of(2, 3), groups.stream().map(each -> each.get("incidentCount").asInt()).toList());
    assertContains("Can't compare '\"…\"' with", groups.get(0).get("errorCause").asText());
    assertContains(
        "No variable found with name 'amount'", groups.get(1).get("errorCause").asText());
    assertEquals("Large?", groups.get(0).get("elementName").asText());
    for (JsonNode group : groups) {
      String filter = filterOf(group);
      List<String> times =
          items("incidents", filter.substring(1, filter.length() - 1), "creationTime");
      assertEquals(group.get("incidentCount").asInt(), times.size());
      assertEquals(times.getFirst(), group.get("firstOccurrence").asText());
      assertEquals(times.getLast(), group.get("lastOccurrence").asText());
      assertEquals(times.size(), group.get("trend").get(23).asInt());
      assertEquals("Check expense", group.get("processDefinitionName").asText());
    }
    assertEquals(
        1,
        skep.post("/v2/incidents/statistics/process-instances-by-error-pattern", "{}")
            .get("items")
            .size());
  }

  @Test
  void shouldRetryOnlyTheIncidentsOfAGroupInACalledInstance() {
    // given
    skep.deploy(process("p", task("t").replace("</serviceTask>", EACH_ITEM)));
    skep.deploy(
        process("caller", element("callActivity", "c", "<zeebe:calledElement processId='p'/>")));
    skep.start("caller -s items=[1,2,3,4]");
    failJobs("Order 1 is locked", "No account", "Order 22 is locked", "");

    for (String cause : List.of("Order # is locked", "No account")) {
      // when
      JsonNode group =
          groups().stream()
              .filter(each -> each.get("errorCause").asText().equals(cause))
              .findAny()
              .orElseThrow();
      int before = items("incidents", "'state':'ACTIVE'", "incidentKey").size();
      int count = group.get("incidentCount").asInt();
      run(
          "/v2/incidents/resolution",
          "{'filter':%s,'expectedCount':%d}".formatted(filterOf(group), count));

      // then
      assertEquals(before - count, items("incidents", "'state':'ACTIVE'", "incidentKey").size());
    }
    run(
        "/v2/incidents/resolution",
        "{'filter':%s,'expectedCount':1}".formatted(filterOf(groups().getFirst())));
    assertEquals(List.of(), groups());
  }

  @Test
  void shouldFailAnItemWhoseExpressionGivesNullWithAWarning() {
    // given
    skep.deploy(CHECK);
    skep.start("check -v '{\"amount\":\"60\"}'");
    skep.start("check -s amount=sixty");
    String update = "'name':'amount','expression':'=number(amount)'";

    // when
    JsonNode preview = preview(update);

    // then
    assertEquals(1, preview.get("failedCount").asInt());
    assertEquals("\"60\"", preview.at("/changes/0/oldValue").asText());
    assertEquals("60", preview.at("/changes/0/newValue").asText());
    assertContains("number", preview.at("/failures/0/details/0").asText());
    assertEquals(List.of("\"60\"", "\"sixty\""), values("amount"));

    // when
    List<String> failures = update(update);

    // then
    assertEquals(
        List.of("Expected a value from the expression, but it gives null with a warning"),
        failures);
    assertEquals(List.of("\"sixty\"", "60"), values("amount"));
    assertEquals(60, received().get("amount").asInt());
  }

  @Test
  void shouldApplyAnExpressionOnceToEachVariable() {
    // given
    skep.deploy(process("p", task("t").replace("</serviceTask>", EACH_ITEM)));
    skep.start("p -s items=[1,2,3] -s amount=5");
    failJobs("a", "a", "a");
    assertEquals(2, preview("'name':'amount','expression':'amount*2'").get("sharedCount").asInt());

    // when, then: a variable of the instance
    assertEquals(List.of(), update("'name':'amount','expression':'amount*2'"));
    assertEquals(List.of("10"), values("amount"));

    // when, then: a variable of each iteration
    failJobs("a", "a", "a");
    assertEquals(List.of(), update("'name':'item','expression':'item*2'"));
    assertEquals(List.of("2", "4", "6"), values("item"));

    // when, then: a new variable that depends on the iteration
    failJobs("a", "a", "a");
    assertEquals(List.of(), update("'name':'price','expression':'item+1'"));
    assertEquals(List.of("3", "5", "7"), values("price"));

    // when, then: one variable cannot have three values
    failJobs("a", "a", "a");
    assertEquals(2, preview("'name':'amount','expression':'item'").get("failedCount").asInt());
    assertEquals(2, update("'name':'amount','expression':'item'").size());
    assertEquals(2, groups().getFirst().get("incidentCount").asInt());
  }

  @Test
  void shouldSetTheVariableWhereTheRetrySeesIt() {
    // given
    skep.deploy(process("p", mapping("=iban", "account")));
    skep.start("p -s iban=WRONG");

    // when, then: the source of a mapping
    failJobs("a");
    update("'name':'iban','value':'CH93'");
    JsonNode job = skep.activate("t", "'timeout':60000").get(0);
    assertEquals("CH93", job.at("/variables/account").asText());

    // when, then: its target
    skep.post("/v2/jobs/" + job.get("jobKey").asText() + "/failure", "{'retries':0}");
    update("'name':'account','value':'DE89'");
    assertEquals("DE89", received().get("account").asText());
  }

  @Test
  void shouldSetTheSourceOfAMappingThatCopiesTheVariable() {
    // given
    skep.deploy(process("p", mapping("=amount + 1", "amount")));
    skep.start("p -s amount=5");
    failJobs("a");

    // when
    update("'name':'amount','expression':'amount*2'");

    // then
    assertEquals(List.of("10", "11"), values("amount"));
    assertEquals(11, received().get("amount").asInt());
  }

  @Test
  void shouldRepairAnOutputMappingWithoutRepeatingTheInputs() {
    // given
    skep.deploy(
        process(
            "p",
            job(
                "<zeebe:ioMapping><zeebe:input source='=n' target='n'/><zeebe:output source='=assert(n, n > 0)' target='result'/></zeebe:ioMapping>"),
            task("next")));
    String instance = skep.start("p -s n=1");
    skep.post("/v2/jobs/" + skep.jobOf(instance) + "/completion", "{'variables':{'n':-7}}");

    // when
    List<String> failures = update("'name':'n','expression':'-n'");

    // then
    assertEquals(List.of(), failures);
    assertEquals(List.of("7"), values("result"));
  }

  @Test
  void shouldRecordOnlyTheValueAsACause() {
    // given
    skep.deploy(CHECK);
    String instance = skep.start("check");
    String update = "'name':'amount','expression':'string length(uuid())'";

    // when
    preview(update);
    update(update);

    // then
    String causes =
        skep.post("/v2/causes/search", "{'filter':{'processInstanceKey':'" + instance + "'}}")
            .toString();
    assertTrue(causes.contains("VARIABLES") && causes.contains("INCIDENT_RESOLUTION"), causes);
    assertFalse(causes.contains("UNKNOWN") || causes.contains("uuid"), causes);
  }
}
