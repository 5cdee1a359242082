package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.eventually;
import static io.skep.bootstrap.cli.IncidentCases.condition;
import static io.skep.bootstrap.cli.IncidentCases.job;
import static io.skep.bootstrap.cli.Models.definitions;
import static io.skep.bootstrap.cli.Models.flow;
import static io.skep.bootstrap.cli.Models.task;
import static io.skep.bootstrap.cli.RepairModels.LOOP;
import static io.skep.bootstrap.cli.RepairModels.MAPPED;
import static io.skep.bootstrap.cli.RepairModels.forEachItem;
import static io.skep.bootstrap.cli.RepairModels.inSubprocess;
import static io.skep.bootstrap.cli.RepairModels.input;
import static io.skep.bootstrap.cli.RepairModels.inputs;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.domain.Seeds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// For random selections and repairs, the preview equals what then happens, and nothing outside the
/// selection changes. `-Drounds=` sets how many are tried.
@Tag("slow")
@Tag("analysis")
class RepairPropertyTest {
  private static final int ROUNDS = Integer.getInteger("rounds", 60);

  /// Each runs beside the task `other`, and begins with its first element.
  private static final List<String> BRANCHES =
      List.of(
          job(""),
          MAPPED,
          LOOP,
          inSubprocess(MAPPED),
          inSubprocess(forEachItem(job(inputs(input("amount", "amount"))))),
          "<exclusiveGateway id='g'/>" + job("") + condition("large", "t", "=amount > 100"));

  private static final List<String> UPDATES =
      List.of(
          "'name':'amount','value':%d",
          "'name':'amount','expression':'amount * 100'",
          "'name':'amount','expression':'item + %d'",
          "'name':'customer.zip','value':%d",
          "'name':'customer.zip','expression':'customer.zip + 1'",
          "'name':'customer.home.zip','value':%d",
          "'name':'customer','value':{'zip':%d}",
          "'name':'a.b','value':%d",
          "'name':'address','value':'street %d'",
          "'name':'to','expression':'address'",
          "'name':'items','value':[1,%d]",
          "'name':'item','value':%d",
          "'name':'fresh','value':%d");

  private static final List<String> ERRORS =
      List.of("SMTP 451 for a@example.com", "Card is blocked");

  @RegisterExtension final CliFixture skep = new CliFixture();

  private final long seed = Seeds.first();
  private final SplittableRandom random = new SplittableRandom(seed);
  private final List<String> instances = new ArrayList<>();
  private int comparedJobs;
  private int failedItems;

  /// @param matches the same selection, decided by the test
  private record Selection(String request, Predicate<JsonNode> matches) {}

  @Test
  void shouldDoWhatThePreviewShowedAndNothingElse() {
    startInstances();
    failAll(activateAll());

    for (int round = 0; round < ROUNDS; round++) {
      Selection selection = selection();
      boolean retries = random.nextInt(4) > 0;
      String update =
          random.nextInt(8) == 0
              ? null
              : oneOf(UPDATES).formatted(random.nextInt(1, 1_200)) + ",'retry':" + retries;
      try {
        check(selection, update, retries || update == null);
      } catch (AssertionError e) {
        throw new AssertionError(
            "Round %d with %s and %s. Repeat with -Dseed=%d"
                .formatted(round, selection.request(), update, seed),
            e);
      }
    }

    assertTrue(comparedJobs > 0 && failedItems > 0, "Repeat with -Dseed=" + seed);
  }

  private void startInstances() {
    for (int i = 0; i < BRANCHES.size(); i++) {
      String branch = BRANCHES.get(i);
      skep.deploy(
          definitions(
              "p" + i,
              "<startEvent id='s'/><parallelGateway id='fork'/>"
                  + branch
                  + task("other")
                  + flow("s", "fork")
                  + flow("fork", branch.split("'", 3)[1])
                  + flow("fork", "other")));
      for (String more : List.of("", ",'a.b':1"))
        instances.add(
            skep.post(
                    "/v2/process-instances",
                    "{'tenantId':'<default>','processDefinitionId':'p%d','variables':{'amount':%d,'address':'old','items':[1,2],'customer':{'zip':0}%s}}"
                        .formatted(i, random.nextInt(1, 20), more))
                .get("processInstanceKey")
                .asText());
    }
  }

  private Selection selection() {
    var some = new HashSet<String>();
    for (int i = random.nextInt(1, 6); i > 0; i--) some.add(oneOf(instances));
    String element = oneOf(List.of("t", "other", "g"));
    String error = oneOf(ERRORS);
    Selection own =
        switch (random.nextInt(4)) {
          case 0 ->
              new Selection(
                  "'filter':{'elementId':'" + element + "'}",
                  each -> text(each, "elementId").equals(element));
          case 1 ->
              new Selection(
                  "'filter':{'errorMessage':{'$containsIgnoreCase':'" + error + "'}}",
                  each -> text(each, "errorMessage").equals(error));
          default -> new Selection("'all':true", _ -> true);
        };
    if (random.nextInt(4) == 0) return own;
    return new Selection(
        "%s,'instanceFilter':{'processInstanceKey':{'$in':['%s']}}"
            .formatted(own.request(), String.join("','", some)),
        own.matches().and(each -> some.contains(text(each, "processInstanceKey"))));
  }

  /// @param update `null` for a plain retry
  private void check(Selection selection, String update, boolean retries) {
    // given
    String path = "/v2/incidents/" + (update == null ? "resolution" : "variable-update");
    String request = selection.request() + (update == null ? "" : "," + update);
    Map<String, JsonNode> open = openIncidents();
    List<JsonNode> selected = open.values().stream().filter(selection.matches()).toList();
    Set<JsonNode> variables = variables();

    // when
    JsonNode preview = skep.post(path + "/dry-run", "{" + request + "}");

    // then
    assertEquals(open, openIncidents());
    assertEquals(variables, variables());
    assertEquals(
        selected.stream().collect(groupingBy(RepairPropertyTest::place, counting())),
        preview
            .at("/incidents/elements")
            .valueStream()
            .collect(toMap(RepairPropertyTest::place, each -> each.get("count").asLong())));

    // when
    List<JsonNode> items =
        run(
            path,
            "{%s,'expectedFingerprint':%s}"
                .formatted(request, preview.at("/incidents/fingerprint")));

    // then
    assertEquals(fieldOf(selected, "incidentKey"), fieldOf(items, "itemKey"));
    List<JsonNode> done =
        items.stream().filter(each -> text(each, "state").equals("COMPLETED")).toList();
    assertEquals(
        preview.path("failedCount").asInt(), items.size() - done.size(), preview::toString);
    failedItems += items.size() - done.size();
    assertOthersUnchanged(open, variables, done, retries);
    List<JsonNode> jobs = activateAll();
    for (JsonNode change : preview.path("changes")) {
      assertTrue(fieldOf(done, "itemKey").contains(text(change, "incidentKey")), change::toString);
      if (retries) assertReceived(change.get("job"), open.get(text(change, "incidentKey")), jobs);
      assertStored(change, CliFixture.parse("{" + update + "}").get("name").asText());
    }
    failAll(jobs);
  }

  private void assertOthersUnchanged(
      Map<String, JsonNode> open, Set<JsonNode> variables, List<JsonNode> done, boolean retries) {
    var left = new HashSet<>(open.keySet());
    if (retries) left.removeAll(fieldOf(done, "itemKey"));
    var stillOpen = new HashSet<>(open.keySet());
    stillOpen.retainAll(openIncidents().keySet());
    assertEquals(left, stillOpen);
    Set<String> repaired = fieldOf(done, "processInstanceKey");
    Predicate<JsonNode> isOther = each -> !repaired.contains(text(each, "processInstanceKey"));
    assertEquals(
        variables.stream().filter(isOther).collect(toSet()),
        variables().stream().filter(isOther).collect(toSet()));
  }

  private void assertReceived(JsonNode shown, JsonNode incident, List<JsonNode> jobs) {
    assertNotNull(shown, incident::toString);
    String by = incident.hasNonNull("jobKey") ? "jobKey" : "processInstanceKey";
    JsonNode job =
        jobs.stream()
            .filter(each -> text(each, by).equals(text(incident, by)))
            .filter(each -> text(each, "type").equals(text(shown, "type")))
            .findFirst()
            .orElseThrow(() -> new AssertionError("No worker gets " + shown));
    assertEquals(
        shown
            .get("variables")
            .valueStream()
            .collect(toMap(each -> text(each, "name"), each -> text(each, "value"))),
        job.get("variables")
            .propertyStream()
            .collect(toMap(Map.Entry::getKey, each -> each.getValue().toString())));
    comparedJobs++;
  }

  private void assertStored(JsonNode change, String name) {
    boolean isMember = name.startsWith("customer.");
    String filter =
        "'scopeKey':%s,'name':'%s'".formatted(change.get("scopeKey"), isMember ? "customer" : name);
    JsonNode value = CliFixture.parse(text(search("variables", filter).getFirst(), "value"));
    String member = isMember ? name.substring("customer".length()).replace('.', '/') : "";
    assertEquals(text(change, "newValue"), value.at(member).toString());
  }

  /// Runs a batch operation to its end, and returns its items.
  private List<JsonNode> run(String path, String body) {
    String ofBatch = "'batchOperationKey':" + skep.post(path, body).get("batchOperationKey");
    eventually(
        () ->
            assertEquals(
                List.of(), search("batch-operation-items", ofBatch + ",'state':'ACTIVE'")));
    return search("batch-operation-items", ofBatch);
  }

  private List<JsonNode> activateAll() {
    var jobs = new ArrayList<JsonNode>();
    for (String type : List.of("t", "other"))
      skep.post(
              "/v2/jobs/activation",
              "{'type':'%s','timeout':600000,'maxJobsToActivate':100,'tenantIds':['<default>'],'requestTimeout':-1}"
                  .formatted(type))
          .get("jobs")
          .forEach(jobs::add);
    return jobs;
  }

  private void failAll(List<JsonNode> jobs) {
    for (JsonNode job : jobs)
      skep.post(
          "/v2/jobs/" + text(job, "jobKey") + "/failure",
          "{'retries':0,'errorMessage':'" + oneOf(ERRORS) + "'}");
  }

  private Map<String, JsonNode> openIncidents() {
    return search("incidents", "'state':'ACTIVE'").stream()
        .collect(toMap(each -> text(each, "incidentKey"), each -> each));
  }

  private Set<JsonNode> variables() {
    return Set.copyOf(search("variables", ""));
  }

  private List<JsonNode> search(String entity, String filter) {
    return skep.post(
            "/v2/" + entity + "/search", "{'filter':{" + filter + "},'page':{'limit':1000}}")
        .get("items")
        .valueStream()
        .toList();
  }

  private <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static Set<String> fieldOf(List<JsonNode> items, String field) {
    return items.stream().map(each -> text(each, field)).collect(toSet());
  }

  private static String place(JsonNode item) {
    return text(item, "processDefinitionId") + " " + text(item, "elementId");
  }

  private static String text(JsonNode item, String field) {
    return item.get(field).asText();
  }
}
