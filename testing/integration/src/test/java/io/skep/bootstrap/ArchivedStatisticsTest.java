package io.skep.bootstrap;

import static io.skep.bootstrap.PersonalDataInputs.PATIENTLY;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.bootstrap.BrokerWithCallers.Api;
import io.skep.harness.ClusterSpec;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// Statistics and searches over three partitions whose instances move to PostgreSQL as soon as they
/// end. `.ci/postgres` runs it.
@Tag("slow")
@Tag("history")
@EnabledIfSystemProperty(named = "skep.postgres.url", matches = ".+")
class ArchivedStatisticsTest {
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" id="d" targetNamespace="t">
        <process id="order" isExecutable="true">
          <startEvent id="start"/>
          <sequenceFlow id="flow" sourceRef="start" targetRef="approve"/>
          <userTask id="approve"/>
        </process>
      </definitions>
      """;

  @TempDir Path directory;

  @Test
  void shouldGroupByAVariableWhereverTheInstancesAre() throws Exception {
    String schema = "statistics_" + Long.toHexString(System.nanoTime());
    String url = BrokerWithCallers.POSTGRES + "&currentSchema=" + schema;
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE SCHEMA " + schema);
      try (var broker = new BrokerWithCallers(ClusterSpec.in(directory).inMemory(), url)) {
        check(broker.as(PersonalDataInputs.ADMIN), statement);
      }
    }
  }

  private static void check(Api api, Statement postgres) {
    // given three instances of each kind, of which two have ended
    api.upload("deployments", "resources", Map.of("order.bpmn", MODEL)).json();
    var keys = new TreeSet<String>();
    for (String variables : List.of("{'size':'S'}", "{'size':7}", "{'other':7}")) {
      for (int i = 0; i < 3; i++) {
        String body = "{'processDefinitionId':'order','variables':%s}".formatted(variables);
        String key = api.post("process-instances", body).json().path("processInstanceKey").asText();
        keys.add(key);
        if (i > 0)
          assertEquals(204, api.post("process-instances/" + key + "/cancellation", "{}").status());
      }
    }
    Set<String> expected = Set.of("VALUE \"S\" 3 2", "VALUE 7 3 2", "MISSING null 3 2");

    // when they move, then
    PATIENTLY.until(
        "archived instances",
        () -> {
          assertEquals(expected, groupsBySize(api));
          return archived(postgres) == 6;
        });
    assertEquals(expected, groupsBySize(api));
    assertEquals(List.copyOf(keys), pageByPage(api, keys.size()));
  }

  private static long archived(Statement postgres) throws SQLException {
    try (ResultSet count = postgres.executeQuery("SELECT count(*) FROM process_instance")) {
      return count.next() ? count.getLong(1) : 0;
    }
  }

  /// Kind, value, and the numbers of started and of canceled instances.
  private static Set<String> groupsBySize(Api api) {
    Instant now = Instant.ofEpochMilli(System.currentTimeMillis());
    Duration day = Duration.ofDays(1);
    String body =
        "{'filter':{'from':'%s','to':'%s'},'bucketMs':%d,'groupBy':'size'}"
            .formatted(now.minus(day), now.plus(day), 2 * day.toMillis());
    var groups = new TreeSet<String>();
    for (JsonNode group :
        api.post("process-definitions/statistics/throughput", body).json().get("groups")) {
      var parts = new ArrayList<String>();
      for (String at : List.of("/kind", "/value", "/buckets/0/started", "/buckets/0/canceled"))
        parts.add(group.at(at).asText());
      groups.add(String.join(" ", parts));
    }
    return groups;
  }

  private static List<String> pageByPage(Api api, int total) {
    var keys = new ArrayList<String>();
    String after = "";
    while (true) {
      JsonNode page =
          api.post("process-instances/search", "{'page':{'limit':2%s}}".formatted(after)).json();
      assertEquals(total, page.at("/page/totalItems").asInt());
      if (page.get("items").isEmpty()) return keys;
      page.get("items").forEach(item -> keys.add(item.get("processInstanceKey").asText()));
      after = ",'after':'%s'".formatted(page.at("/page/endCursor").asText());
    }
  }
}
