package io.skep.adapter.rest.statistics;

import static io.skep.adapter.rest.search.SearchFixture.spread;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.rest.search.SearchFixture;
import io.skep.domain.Seeds;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Rejection;
import io.skep.domain.search.HistoryLoss;
import io.skep.domain.search.HistoryLoss.Cause;
import io.skep.domain.view.Entity;
import io.skep.http.Problem;
import io.skep.port.out.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Durations and throughput over three partitions. The period is the second minute of 1970.
class TimeCountsTest {
  private static final String DURATIONS = "POST /v2/process-definitions/statistics/durations";
  private static final String THROUGHPUT = "POST /v2/process-definitions/statistics/throughput";
  private static final String PERIOD = "'from':'1970-01-01T00:01:00Z','to':'1970-01-01T00:02:00Z'";
  private static final String OF_ORDER =
      "{'filter':{'processDefinitionId':'order'," + PERIOD + "}}";
  private static final long FROM = 60_000;
  private static final long TO = 120_000;

  private SearchFixture api = new SearchFixture();
  private long number;
  private long variables;
  private String process = "order";
  private long version = 1;
  private String tenant = "a";

  private void add(Entity entity, long key, Object... values) {
    Stream<Object> shared =
        Stream.of(
            "processDefinitionId", process, "processDefinitionKey", version, "tenantId", tenant);
    api.with(entity, key, Stream.concat(shared, Stream.of(values)).toArray());
  }

  private void instance(long key, String state, Long start, Long end) {
    add(
        Entity.PROCESS_INSTANCE,
        key,
        "processDefinitionVersion",
        version,
        "state",
        state,
        "startDate",
        start,
        "endDate",
        end,
        "duration",
        start == null || end == null ? null : end - start);
  }

  private void instance(String state, Long start, Long end) {
    instance(spread(++number), state, start, end);
  }

  private void element(String id, String type, String state, Long start, Long end) {
    add(
        Entity.ELEMENT_INSTANCE,
        spread(++number),
        "elementId",
        id,
        "type",
        type,
        "state",
        state,
        "startDate",
        start,
        "endDate",
        end);
  }

  private void incident(String elementId, long time) {
    add(Entity.INCIDENT, spread(++number), "elementId", elementId, "creationTime", time);
  }

  /// The values of each, in their order.
  private static List<String> rows(JsonNode items) {
    var rows = new ArrayList<String>();
    items.forEach(item -> rows.add(row(item)));
    return rows;
  }

  private static String row(JsonNode item) {
    var cells = new ArrayList<String>();
    item.forEach(value -> cells.add(value.asText()));
    return String.join(" ", cells);
  }

  @Test
  void shouldGiveThePercentilesOfAllPartitionsTogether() {
    Seeds.of(
        30,
        random -> {
          // given partitions that differ in speed and in size
          api = new SearchFixture();
          var all = new ArrayList<Long>();
          for (int partition = 1; partition <= 3; partition++) {
            long longest = 1L << random.nextInt(4, 34);
            for (int i = random.nextInt(1, 60); i > 0; i--) {
              all.add(random.nextLong(longest));
              instance(Routing.key(partition, i), "COMPLETED", FROM - all.getLast(), FROM);
            }
          }

          // when
          JsonNode told = api.json(DURATIONS, OF_ORDER).get("instances");

          // then
          all.sort(null);
          assertEquals(all.size(), told.get("completed").asInt());
          assertClose(all.get(Math.ceilDiv(all.size(), 2) - 1), told.get("medianMs"));
          assertClose(all.get(Math.ceilDiv(all.size() * 95, 100) - 1), told.get("p95Ms"));
          assertClose(all.getLast(), told.get("maxMs"));
        });
  }

  private static void assertClose(long exact, JsonNode told) {
    assertTrue(told.asLong() <= exact && told.asLong() >= exact * 0.975, told + " for " + exact);
  }

  @Test
  void shouldCountWhatEndedInThePeriodByVersion() {
    // given
    instance("COMPLETED", 0L, FROM - 1);
    instance("COMPLETED", FROM - 1_000, FROM);
    instance("COMPLETED", null, FROM);
    instance("TERMINATED", 0L, TO - 1);
    instance("COMPLETED", 0L, TO);
    version = 2;
    instance("COMPLETED", FROM, FROM + 30);
    instance("SUSPENDED", 0L, null);
    incident("pay", FROM);
    incident("pay", TO);
    process = "other";
    instance("COMPLETED", FROM, FROM);

    // when
    JsonNode answer = api.json(DURATIONS, OF_ORDER);

    // then
    assertEquals("3 1 1 1 30 1000 1000", row(answer.get("instances")));
    assertEquals(
        List.of("2 2 a 1 0 1 1 30 30 30", "1 1 a 2 1 0 0 1000 1000 1000"),
        rows(answer.get("versions")));
    assertEquals("1970-01-01T00:00:59.999Z", answer.get("oldestEndDate").asText());
    assertFalse(answer.get("isIncomplete").asBoolean());
    String ofSecond = "{'filter':{'processDefinitionKey':'1'," + PERIOD + "}}";
    assertEquals("2 1 0 0 1000 1000 1000", row(api.json(DURATIONS, ofSecond).get("instances")));
  }

  @Test
  void shouldCountTheCompletedInstancesThatMetTheTargetOfTheirVersion() {
    // given durations that share a bin, and a version without a target
    add(Entity.PROCESS_DEFINITION, version, "version", version, "targetTime", 1_001L);
    instanceOfSize(1, 1_001);
    instanceOfSize(2, 1_002);
    instance("COMPLETED", null, FROM);
    instance("TERMINATED", FROM, FROM + 1);
    version = 2;
    add(Entity.PROCESS_DEFINITION, version, "version", version, "targetTime", 5_000L);
    instanceOfSize(2, 1_002);
    version = 3;
    add(Entity.PROCESS_DEFINITION, version, "version", version);
    instanceOfSize(2, 1);

    // when
    JsonNode durations = api.json(DURATIONS, OF_ORDER);
    JsonNode groups = grouped("'groupBy':'size'").get("groups");

    // then
    assertEquals("2 3", row(durations.at("/instances/onTime")));
    assertEquals(
        List.of("", "1 1", "1 2"),
        durations.get("versions").valueStream().map(each -> row(each.path("onTime"))).toList());
    assertEquals(
        List.of("1 2", "1 1", ""),
        groups.valueStream().map(each -> row(each.path("onTime"))).toList());
  }

  @Test
  void shouldCountTheItemsOfAMultiInstanceAndNotItsBody() {
    // given
    element("pay", "MULTI_INSTANCE_BODY", "COMPLETED", 0L, FROM + 90);
    element("pay", "SERVICE_TASK", "COMPLETED", FROM, FROM + 10);
    element("pay", "SERVICE_TASK", "COMPLETED", FROM, FROM + 90);
    element("pay", "SERVICE_TASK", "TERMINATED", 0L, FROM);
    element("ship", "MULTI_INSTANCE_BODY", "ACTIVE", 0L, null);
    element("ship", "USER_TASK", "ACTIVE", 0L, null);
    incident("ship", FROM);

    // when
    JsonNode answer = api.json(DURATIONS, OF_ORDER);

    // then
    assertEquals(
        List.of("pay 2 1 0 0 10 90 90", "ship 0 0 1 1 null null null"),
        rows(answer.get("elements")));
  }

  @Test
  void shouldCountInBucketsUpToTheEndOfThePeriod() {
    // given
    instance("COMPLETED", FROM - 1, FROM);
    instance("COMPLETED", FROM, FROM + 24_999);
    instance("TERMINATED", FROM, TO - 1);
    instance("COMPLETED", FROM + 50_000, TO);
    process = "other";
    incident("pay", FROM + 50_000);

    // when
    JsonNode answer = api.json(THROUGHPUT, "{'bucketMs':25000,'filter':{" + PERIOD + "}}");

    // then
    assertEquals(
        List.of(
            "1970-01-01T00:01:00.000Z 2 2 0 0",
            "1970-01-01T00:01:25.000Z 0 0 0 0",
            "1970-01-01T00:01:50.000Z 1 0 1 1"),
        rows(answer.get("buckets")));
  }

  @ParameterizedTest
  @CsvSource({"1970-01-01T00:00:00.001Z,1", "1970-01-02,96", "1970-04-01,90", "9999-12-31,100"})
  void shouldChooseBucketsThatFitAChart(String to, int buckets) {
    String body = "{'filter':{'from':'1970-01-01','to':'" + to + "'}}";
    assertEquals(buckets, api.json(THROUGHPUT, body).get("buckets").size());
  }

  @Test
  void shouldReportTheLongestWaitOfEachElementOnRequest() {
    // given
    element("done", "SERVICE_TASK", "COMPLETED", 0L, FROM);
    element("pay", "SERVICE_TASK", "COMPLETED", 0L, FROM);
    for (long startMs : List.of(3_000L, 1_000L, 2_000L))
      element("pay", "SERVICE_TASK", "ACTIVE", startMs, null);
    element("pay", "SERVICE_TASK", "ACTIVE", null, null);
    process = "other";
    element("pay", "SERVICE_TASK", "ACTIVE", 0L, null);

    // when
    JsonNode answer =
        api.json(DURATIONS, OF_ORDER.replace("{'filter'", "{'includeWaits':true,'filter'"));

    // then
    assertEquals(List.of("1970-01-01T00:00:01.000Z"), answer.findValuesAsText("oldestActiveDate"));
    assertEquals(List.of(), api.json(DURATIONS, OF_ORDER).findValues("oldestActiveDate"));
  }

  /// Adds an instance that completed in the period, with the variable `size`.
  private long instanceOfSize(int size, long durationMs) {
    long key = spread(++number);
    instance(key, "COMPLETED", FROM, FROM + durationMs);
    size(key, key, size);
    return key;
  }

  private void size(long instanceKey, long scopeKey, int size) {
    variable(instanceKey, scopeKey, "size", String.valueOf(size));
  }

  /// Adds an instance that completed in the period, with the variable `customer`.
  private long instanceOfCustomer(String json) {
    long key = spread(++number);
    instance(key, "COMPLETED", FROM, FROM + 5);
    variable(key, key, "customer", json);
    return key;
  }

  private void variable(
      long instanceKey, long scopeKey, String name, String json, String... sources) {
    api.with(
        Entity.VARIABLE,
        instanceKey + 1_000_000 * ++variables,
        "name",
        name,
        "value",
        json,
        "isTruncated",
        false,
        "sourceNames",
        sources.length == 0 ? null : List.of(sources),
        "scopeKey",
        scopeKey,
        "processInstanceKey",
        instanceKey,
        "tenantId",
        tenant);
  }

  /// Kind, value, median, and the number of started instances.
  private List<String> groupsBySize() {
    return groups(grouped("'groupBy':'size'"));
  }

  private JsonNode grouped(String grouping) {
    return api.json(THROUGHPUT, "{'filter':{" + PERIOD + "},'bucketMs':60000," + grouping + "}");
  }

  private static List<String> groups(JsonNode answer) {
    var rows = new ArrayList<String>();
    for (JsonNode group : answer.get("groups")) {
      rows.add(
          String.join(
              " ",
              Stream.of("/kind", "/value", "/medianMs", "/buckets/0/started")
                  .map(at -> group.at(at).asText())
                  .toList()));
    }
    return rows;
  }

  @Test
  void shouldGroupByTheMostFrequentValuesOfAVariable() {
    // given
    for (int size = 0; size < 10; size++) instanceOfSize(size, size);
    instanceOfSize(9, 20);
    long withLocalVariable = instanceOfSize(9, 30);
    size(withLocalVariable, withLocalVariable + 5_000, 0);
    instance("ACTIVE", FROM, null);

    // when
    List<String> groups = groupsBySize();

    // then
    assertEquals(List.of("VALUE 9 20 3", "VALUE 0 0 1"), groups.subList(0, 2));
    assertEquals(
        List.of("OTHER null 7 2", "MISSING null null 1"), groups.subList(8, groups.size()));
  }

  @Test
  void shouldGroupByAMemberUnlessAVariableHasTheWholeName() {
    // given
    instanceOfCustomer("{\"name\":\"a\",\"zip\":8001}");
    instanceOfCustomer("{\"name\":\"b\",\"zip\":8001.0}");
    instanceOfCustomer("{\"name\":\"c\"}");
    instanceOfCustomer("8001");
    long withBoth = instanceOfCustomer("{\"zip\":8001}");
    variable(withBoth, withBoth, "customer.zip", "3000");

    // when
    List<String> groups = groups(grouped("'groupBy':'customer.zip'"));

    // then
    assertEquals(List.of("VALUE 8001 5 2", "VALUE 3000 5 1", "MISSING null 5 2"), groups);
    api.masking("customer");
    assertEquals(
        403, assertThrows(Problem.class, () -> grouped("'groupBy':'customer.zip'")).status());
  }

  @Test
  void shouldReachEveryValueOnceInPages() {
    // given
    var expected = new ArrayList<>(List.of("MISSING null 5 1"));
    instanceOfCustomer("{}");
    for (int zip = 101; zip <= 153; zip++) {
      instanceOfCustomer("{\"zip\":" + zip + "}");
      expected.add("VALUE " + zip + " 5 1");
    }

    // when
    JsonNode first = grouped("'groupBy':'customer.zip','groupsAfter':''");
    String next = first.get("nextGroupsAfter").asText();
    JsonNode last = grouped("'groupBy':'customer.zip','groupsAfter':'" + next + "'");

    // then
    assertEquals(50, first.get("groups").size());
    assertFalse(last.has("nextGroupsAfter"));
    assertEquals(
        expected, Stream.concat(groups(first).stream(), groups(last).stream()).sorted().toList());
    assertEquals("OTHER null 5 45", groups(grouped("'groupBy':'customer.zip'")).get(8));
  }

  @Test
  void shouldGroupNoValuesOfOtherTenants() {
    // given
    instanceOfSize(1, 5);
    tenant = "b";
    instanceOfSize(2, 7);

    // when
    api.by("b");

    // then
    assertEquals(List.of("VALUE 2 7 1"), groupsBySize());
  }

  @Test
  void shouldNeitherGroupNorFilterByAMaskedVariable() {
    // given
    instanceOfSize(1, 5);
    instanceOfSize(2, 7);
    String ofSize = OF_ORDER.replace("'from'", "'variables':[{'name':'size','value':'2'}],'from'");
    assertEquals("1 0 0 0 7 7 7", row(api.json(DURATIONS, ofSize).get("instances")));

    // when
    api.masking("si*");

    // then
    assertEquals(403, assertThrows(Problem.class, this::groupsBySize).status());
    assertEquals(0, api.json(THROUGHPUT, ofSize).at("/buckets/0/started").asInt());
  }

  @ParameterizedTest
  @CsvSource({"customer", "customer.zip"})
  void shouldNotGroupByAMappedCopyOfAMaskedVariable(String name) {
    // given a copy in the scope of an element, which no grouping reads
    String grouping = "'groupBy':'" + name + "'";
    long key = instanceOfCustomer("{\"zip\":8001}");
    variable(key, key + 5_000, "customer", "{\"zip\":3000}", "person");
    api.masking("person");
    assertEquals(1, grouped(grouping).get("groups").size());

    // when a call activity passes a copy to an instance
    long called = spread(++number);
    instance(called, "COMPLETED", FROM, FROM + 5);
    variable(called, called, "customer", "{\"zip\":3000}", "person");

    // then
    var problem = assertThrows(Problem.class, () -> grouped(grouping));
    assertEquals(403, problem.status());
    assertTrue(problem.getMessage().contains("masked variable 'customer'"), problem::getMessage);
    api.masking("other");
    assertEquals(2, grouped(grouping).get("groups").size());
  }

  @Test
  void shouldExcludeOtherTenants() {
    // given
    instance("COMPLETED", FROM, FROM + 1);
    element("secret", "SERVICE_TASK", "COMPLETED", FROM, FROM + 1);
    incident("secret", FROM);
    tenant = "b";
    version = 2;
    instance("COMPLETED", FROM, FROM + 7);

    // when
    JsonNode durations = api.by("b").json(DURATIONS, OF_ORDER);
    JsonNode throughput = api.json(THROUGHPUT, OF_ORDER);

    // then
    assertEquals(List.of("2 2 b 1 0 0 0 7 7 7"), rows(durations.get("versions")));
    assertEquals(List.of(), rows(durations.get("elements")));
    assertEquals("1970-01-01T00:01:00.007Z", durations.get("oldestEndDate").asText());
    assertEquals("1970-01-01T00:01:00.000Z 1 1 0 0", row(throughput.get("buckets").get(0)));
    String ofOther = OF_ORDER.replace("'from'", "'tenantId':'a','from'");
    assertEquals(404, assertThrows(Problem.class, () -> api.json(DURATIONS, ofOther)).status());
  }

  @Test
  void shouldMarkTheBucketsInWhichInstancesAreMissing() {
    // given
    instance("COMPLETED", FROM + 30_000, FROM + 30_000);
    api.cluster.losses.add(new HistoryLoss(Cause.RETENTION, 0, FROM + 19_999));
    api.cluster.losses.add(new HistoryLoss(Cause.DELETION, TO - 1, TO + 5));

    // when
    JsonNode answer = api.json(THROUGHPUT, "{'bucketMs':20000,'filter':{" + PERIOD + "}}");

    // then
    assertEquals(
        List.of(
            "1970-01-01T00:01:00.000Z 0 0 0 0 true",
            "1970-01-01T00:01:20.000Z 1 1 0 0",
            "1970-01-01T00:01:40.000Z 0 0 0 0 true"),
        rows(answer.get("buckets")));
    assertEquals(
        List.of(
            "RETENTION null 1970-01-01T00:01:19.999Z",
            "DELETION 1970-01-01T00:01:59.999Z 1970-01-01T00:02:00.005Z"),
        rows(answer.get("losses")));
    assertTrue(api.json(DURATIONS, OF_ORDER).get("isIncomplete").asBoolean());
  }

  @ParameterizedTest
  @CsvSource({"119999,true", "120000,false"})
  void shouldReportAGapInThePeriod(long gapFromMs, boolean isIncomplete) {
    // given
    api.cluster.losses.add(new HistoryLoss(Cause.GAP, gapFromMs, 2 * TO));

    // then
    assertEquals(isIncomplete, api.json(THROUGHPUT, OF_ORDER).get("isIncomplete").asBoolean());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          durations  | {'filter':{PERIOD}} | Expected a processDefinitionId or
          durations  | {'filter':{PERIOD,'processDefinitionId':'x'}} | Expected a process with id 'x'
          durations  | {'filter':{PERIOD,'version':1}} | [filter.version]
          throughput | {'filter':{PERIOD},'groupBy':' '} | a variable in groupBy
          throughput | {'filter':{PERIOD},'groupsAfter':''} | No groupBy provided
          throughput | {'filter':{PERIOD,'variables':1}} | filter.variables
          throughput | {} | No filter.from provided
          throughput | {'filter':{'from':'2026-01-02','to':'2026-01-02'}} | begins before it ends
          throughput | {'filter':{'from':'1969-01-02','to':'2026-01-02'}} | the years 1970 to 9999
          throughput | {'filter':{PERIOD},'bucketMs':59} | at most 1000 buckets, which for this period are 60 ms
          throughput | {'filter':{PERIOD},'bucketMs':0} | but bucketMs is 0
          """)
  void shouldSayWhatIsWrongWithARequest(String route, String body, String said) {
    // when
    String call = "POST /v2/process-definitions/statistics/" + route;
    var problem = assertThrows(Problem.class, () -> api.json(call, body.replace("PERIOD", PERIOD)));

    // then
    assertTrue(problem.getMessage().contains(said), problem::getMessage);
  }

  @Test
  void shouldSayThatABrokerIsTooOld() {
    // given
    api.cluster.refusal =
        new Reply.Answered(new Rejection(Rejection.Reason.INVALID_ARGUMENT, "it is 4"));

    // when
    var problem = assertThrows(Problem.class, () -> api.json(THROUGHPUT, OF_ORDER));

    // then
    assertTrue(problem.getMessage().contains("upgrade them, then try again"), problem::getMessage);
  }

  @Test
  void shouldSayTheSameOfAnySearch() {
    // given
    api.cluster.refusal =
        new Reply.Answered(new Rejection(Rejection.Reason.INVALID_ARGUMENT, "no such field"));

    // when
    var problem = assertThrows(Problem.class, () -> api.json("POST /v2/jobs/search", "{}"));

    // then
    assertEquals(501, problem.status());
  }
}
