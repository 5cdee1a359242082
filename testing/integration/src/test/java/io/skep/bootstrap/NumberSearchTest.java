package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.bootstrap.BrokerWithCallers.Api;
import io.skep.domain.access.caller.Caller;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import io.skep.harness.HistoryFiles;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every filter on a variable compares numbers by value: in rows, and then in packed segments or,
/// if `skep.postgres.url` is set, in PostgreSQL.
@Tag("slow")
@Tag("history")
class NumberSearchTest {
  private static final List<String> NUMBERS =
      List.of(
          "356",
          "356.0",
          "356.5",
          "0",
          "0.0",
          "-0.0",
          "12345678",
          "1.2345678E7",
          "9007199254740993",
          "9.007199254740992E15",
          "10000000000000000000",
          "1.0E19",
          "12345678901234567890",
          "12345678901234567891",
          "1.2345678901234567E19",
          "1.0E300");

  private static final List<String> NOTATIONS =
      List.of("3.56E2", "35600e-2", "-0", "9007199254740992", "1e19", "12345678901234567000");

  private static final Map<String, IntPredicate> OPERATORS =
      Map.of(
          "'$eq':%s", order -> order == 0,
          "'$in':[%s]", order -> order == 0,
          "'$neq':%s", order -> order != 0,
          "'$notIn':[%s]", order -> order != 0,
          "'$gt':%s", order -> order > 0,
          "'$gte':%s", order -> order >= 0,
          "'$lt':%s", order -> order < 0,
          "'$lte':%s", order -> order <= 0);

  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="x">
        <message id="paid" name="paid"><extensionElements><zeebe:subscription correlationKey="=id"/></extensionElements></message>
        <process id="bill" isExecutable="true">
          <startEvent id="start"/><sequenceFlow id="flow" sourceRef="start" targetRef="task"/>
          <userTask id="task"><extensionElements><zeebe:userTask/></extensionElements></userTask>
          <boundaryEvent id="end" attachedToRef="task"><messageEventDefinition messageRef="paid"/></boundaryEvent>
        </process>
        <process id="filler" isExecutable="true">
          <startEvent id="fill"/><sequenceFlow id="to-loop" sourceRef="fill" targetRef="loop"/>
          <task id="loop"><multiInstanceLoopCharacteristics isSequential="true"><extensionElements>
            <zeebe:loopCharacteristics inputCollection="=for i in 1..200 return i"/>
          </extensionElements></multiInstanceLoopCharacteristics></task>
        </process>
      </definitions>
      """;

  @TempDir Path directory;
  private Api api;

  /// The URL of this test's own schema; `null` without PostgreSQL.
  private String postgres;

  /// The values of `total`, by the keys of their instances.
  private final Map<String, String> totals = new LinkedHashMap<>();

  private int fillers;

  @Test
  void shouldCompareNumbersByValue() throws Exception {
    var spec =
        ClusterSpec.in(directory)
            .partitions(1)
            .with(PersonalDataInputs.ENGINE_REST, "skep.broker.history.segmentSize=16KB");
    if (BrokerWithCallers.POSTGRES != null) {
      String schema = "numbers_" + Long.toHexString(System.nanoTime());
      postgres = BrokerWithCallers.POSTGRES + "&currentSchema=" + schema;
      try (Connection connection = DriverManager.getConnection(postgres);
          Statement statement = connection.createStatement()) {
        statement.execute("CREATE SCHEMA " + schema);
      }
    }
    try (var broker = new BrokerWithCallers(spec, postgres)) {
      // given
      api = broker.as(Caller.ANYBODY);
      api.upload("deployments", "resources", Map.of("bill.bpmn", MODEL)).json();
      for (String number : NUMBERS) create(number);
      create("'356'");

      // when, then
      checkOperators();
      checkOtherSearches();

      // when
      for (String key : found("process-instances", "{'state':'ACTIVE'}"))
        assertEquals(204, api.post("process-instances/" + key + "/cancellation", "{}").status());
      Await.within(Duration.ofMinutes(2)).until("the instances to move", this::haveMoved);

      // then
      checkOperators();
      checkErasures();
    }
  }

  private void create(String total) {
    String body =
        "{'processDefinitionId':'bill','variables':{'total':%1$s,'bill':{'total':%1$s},'id':%2$d}}"
            .formatted(total, totals.size());
    JsonNode created = api.post("process-instances", body).json();
    totals.put(created.path("processInstanceKey").asText(), total);
  }

  private boolean haveMoved() throws Exception {
    if (postgres == null) {
      // Further instances fill a segment.
      var noise = new BigInteger(20_000, new Random(++fillers));
      api.post(
              "process-instances",
              "{'processDefinitionId':'filler','variables':{'text':'%s'}}".formatted(noise))
          .json();
      return HistoryFiles.hasSegment(directory);
    }
    try (Connection connection = DriverManager.getConnection(postgres);
        Statement statement = connection.createStatement();
        ResultSet found = statement.executeQuery("SELECT count(*) FROM process_instance")) {
      return found.next() && found.getInt(1) == totals.size();
    }
  }

  /// The instances whose number is in this relation to another. Only negations hold for a string.
  private Set<String> expected(String number, IntPredicate order) {
    var keys = new TreeSet<String>();
    totals.forEach(
        (key, total) -> {
          if (total.startsWith("'")
              ? order.test(-1) && order.test(1)
              : order.test(new BigDecimal(total).compareTo(new BigDecimal(number)))) keys.add(key);
        });
    return keys;
  }

  private static Set<String> keys(Iterable<JsonNode> items, String field) {
    var keys = new TreeSet<String>();
    items.forEach(item -> keys.add(item.path(field).asText()));
    return keys;
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
  private Set<String> found(String entity, String filter, Object... arguments) {
    return keys(api.search(entity, filter.formatted(arguments)).items(), "processInstanceKey");
  }

  private void checkOperators() {
    for (String number : Stream.concat(NUMBERS.stream(), NOTATIONS.stream()).toList()) {
      OPERATORS.forEach(
          (operator, order) -> {
            String value = "{" + operator.formatted("'" + number + "'") + "}";
            Set<String> expected = expected(number, order);
            assertEquals(expected, found("variables", "{'name':'total','value':%s}", value), value);
            assertEquals(
                expected,
                found(
                    "process-instances", "{'variables':[{'path':'bill.total','value':%s}]}", value),
                value);
          });
    }
    String ofTotal = "{'variables':[{'name':'total','value':%s}]}";
    Set<String> equal = expected("356", order -> order == 0);
    for (String value : List.of("356", "356.0", "'356'", "'356.00000000000000000001'"))
      assertEquals(equal, found("process-instances", ofTotal, value), value);
    assertEquals(equal, found("tasks", ofTotal, "'356'"));
    assertEquals(
        expected("12345678901234567890", order -> order == 0),
        found("process-instances", ofTotal, "12345678901234567890"));
    assertEquals(
        Set.of(List.copyOf(totals.keySet()).getLast()),
        found("process-instances", ofTotal, "'\\'356\\''"));
    assertEquals(
        expected("99999999999999999999", order -> order < 0),
        found("process-instances", ofTotal, "{'$lt':'99999999999999999999'}"));
  }

  private void checkOtherSearches() {
    Set<String> equal = expected("356", order -> order == 0);
    String v1 = "{'filter':{'name':'total','value':'356'}}";
    assertEquals(equal, keys(api.post("/v1/variables/search", v1).items(), "processInstanceKey"));
    String tasks = "{'taskVariables':[{'name':'total','value':'356','operator':'eq'}]}";
    assertEquals(equal, keys(api.post("/v1/tasks/search", tasks).json(), "processInstanceKey"));
    String camunda7 = "{'variables':[{'name':'total','operator':'eq','value':356.0}]}";
    assertEquals(equal, keys(api.post("/engine-rest/process-instance", camunda7).json(), "id"));

    api.post("cluster-variables/global", "{'name':'limit','value':356.0,'metadata':{'n':1.0}}")
        .json();
    for (String filter : List.of("{'value':'356'}", "{'metadata':{'n':1}}"))
      assertEquals(1, api.search("cluster-variables", filter).items().size(), filter);

    Instant now = Instant.ofEpochMilli(System.currentTimeMillis());
    Duration day = Duration.ofDays(1);
    String body =
        "{'filter':{'from':'%s','to':'%s'},'bucketMs':%d,'groupBy':'total'}"
            .formatted(now.minus(day), now.plus(day), 2 * day.toMillis());
    var sizes = new ArrayList<Integer>();
    for (JsonNode group :
        api.post("process-definitions/statistics/throughput", body).json().get("groups"))
      sizes.add(group.at("/buckets/0/started").asInt());
    assertEquals(List.of(3, 2, 2, 2, 1), sizes.subList(0, 5));

    String message =
        "{'messageName':'paid','all':true,'resultEnabled':true,'correlationKeys':{'total':{'value':12345678,'type':'Long'}}}";
    assertEquals(2, api.post("/engine-rest/message", message).json().size());
    for (String key : expected("12345678", order -> order == 0)) {
      String state = api.get("process-instances/" + key).json().path("state").asText();
      assertEquals("COMPLETED", state);
    }
  }

  private void checkErasures() {
    for (String target :
        List.of(
            "{'values':['12345678']}",
            "{'filter':{'variables':[{'name':'total','value':'12345678'}]}}")) {
      JsonNode tried = api.post("process-instances/erasure/dry-run", target).json();
      assertEquals(expected("12345678", order -> order == 0), keys(tried.get("matches"), "key"));
    }
  }
}
