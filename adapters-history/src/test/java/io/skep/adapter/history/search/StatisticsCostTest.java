package io.skep.adapter.history.search;

import static io.skep.domain.view.Entity.ELEMENT_INSTANCE;
import static io.skep.domain.view.Entity.JOB;
import static io.skep.domain.view.JobFields.CREATION_TIME;
import static io.skep.domain.view.JobFields.TYPE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.Schema;
import io.skep.adapter.history.store.sum.ItemSums;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.IncidentState;
import io.skep.domain.view.value.ProcessInstanceState;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The queries behind the statistics read a small part of a large history. Prints their CPU times;
/// `-Dinstances=` sets the number of waiting instances.
class StatisticsCostTest {
  private static final int INSTANCES = Integer.getInteger("instances", 15_000);

  /// A real instance takes about eight keys. More give a small history as many blocks as a large
  /// one.
  private static final int KEYS_EACH = Math.max(8, 2_000_000 / INSTANCES);

  @TempDir private Path directory;

  private record Cost(Object result, long steps, double ms) {}

  @Test
  void shouldNotReadEveryItem() throws Exception {
    try (Connection connection = new Database(directory.resolve("1.db")).openForWriting()) {
      // given
      Schema.prepare(connection);
      fill(connection);
      var searcher = new Searcher(connection);
      Map<String, Searcher.Reading<?>> queries = queries(searcher);
      var scans = new ArrayList<Cost>();
      for (var query : queries.values()) scans.add(cost(searcher, query));

      // when
      var sums = new ItemSums(connection);
      Cost summing = cost(searcher, () -> sums.advance(INSTANCES / 150, Integer.MAX_VALUE));
      System.out.printf("%d instances: summed in %.0f ms%n", INSTANCES, summing.ms);

      // then
      for (var query : queries.entrySet()) {
        Cost scan = scans.removeFirst();
        Cost summed = cost(searcher, query.getValue());
        System.out.printf("%s: scan %.1f ms, sums %.1f ms%n", query.getKey(), scan.ms, summed.ms);
        assertEquals(scan.result, summed.result, query.getKey());
        assertTrue(
            summed.steps < scan.steps / 4,
            "%s: %d steps, and %d for a scan".formatted(query.getKey(), summed.steps, scan.steps));
      }
    }
  }

  private static Cost cost(Searcher searcher, Searcher.Reading<?> query) throws SQLException {
    long steps = searcher.steps();
    long nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    Object result = query.read();
    nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - nanos;
    return new Cost(result, searcher.steps() - steps, nanos / 1e6);
  }

  private static Map<String, Searcher.Reading<?>> queries(Searcher searcher) {
    Condition window = CREATION_TIME.compare(Operator.GREATER_OR_EQUAL, INSTANCES / 10L);
    Condition backlog =
        Condition.all(
            JobFields.TENANT_ID.in(List.of("t")),
            JobFields.END_TIME.exists(false),
            new Condition.Unrelated(
                new Condition.Related(
                    Entity.INCIDENT,
                    IncidentFields.JOB_KEY,
                    JobFields.JOB_KEY,
                    IncidentFields.STATE.equalTo(IncidentState.ACTIVE))));
    Condition running =
        Condition.all(
            ElementInstanceFields.PROCESS_DEFINITION_KEY.equalTo(7L),
            new Condition.Related(
                Entity.PROCESS_INSTANCE,
                ProcessInstanceFields.PROCESS_INSTANCE_KEY,
                ElementInstanceFields.PROCESS_INSTANCE_KEY,
                ProcessInstanceFields.STATE.equalTo(ProcessInstanceState.ACTIVE)));
    List<Field> byType = List.of(JobFields.TENANT_ID, TYPE);
    List<Field> byElement =
        List.of(
            ElementInstanceFields.ELEMENT_ID,
            ElementInstanceFields.STATE,
            ElementInstanceFields.HAS_INCIDENT);
    Condition pay = TYPE.equalTo("pay");
    var queries = new LinkedHashMap<String, Searcher.Reading<?>>();
    queries.put("jobs in a window", () -> count(searcher, JOB, window, byType));
    queries.put("backlog", () -> count(searcher, JOB, backlog, byType));
    queries.put("elements", () -> count(searcher, ELEMENT_INSTANCE, running, byElement));
    queries.put("newest job", () -> searcher.search(first(Condition.all(pay, window), true)));
    queries.put("oldest job", () -> searcher.search(first(Condition.all(pay, backlog), false)));
    var none = new Search(JOB, TYPE.equalTo("none"), List.of(), Page.first(100), false);
    queries.put("type without jobs", () -> searcher.search(none));
    return queries;
  }

  private static Set<Tally.Group> count(
      Searcher searcher, Entity entity, Condition condition, List<Field> by) throws SQLException {
    return Set.copyOf(searcher.count(new Tally(entity, condition, by, null)));
  }

  private static Search first(Condition condition, boolean isNewest) {
    List<Order> orders = List.of(new Order(CREATION_TIME, isNewest));
    return new Search(JOB, condition, orders, Page.first(1), false);
  }

  /// Each instance has passed a start event and waits for a job. Ten have an incident.
  private static void fill(Connection connection) throws SQLException {
    String statements =
        """
        INSERT INTO place(id, processDefinitionKey, tenantId, elementId) \
        VALUES (0, 7, 't', 'order'), (1, 7, 't', 'start'), (2, 7, 't', 'pay')
        WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < %d) \
        INSERT INTO process_instance(id, place, state, startDate) SELECT i * %d, 0, 0, i FROM n
        INSERT INTO element_instance(id, place, state, processInstanceKey) \
        SELECT p.id + value, value, 2 - value, p.id FROM process_instance p CROSS JOIN json_each('[1,2]')
        INSERT INTO job(id, place, type, state, creationTime, lastUpdateTime, processInstanceKey) \
        SELECT id + 3, 2, 'pay', 0, startDate, startDate, id FROM process_instance
        INSERT INTO incident(id, place, state, jobKey, elementInstanceKey, processInstanceKey) \
        SELECT id + 4, 2, 0, id + 3, id + 2, id FROM process_instance LIMIT 10
        """
            .formatted(INSTANCES, KEYS_EACH);
    for (String sql : statements.lines().toList()) Statements.execute(connection, sql);
  }
}
