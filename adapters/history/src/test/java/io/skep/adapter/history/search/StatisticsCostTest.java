package io.skep.adapter.history.search;

import static io.skep.domain.view.Entity.ELEMENT_INSTANCE;
import static io.skep.domain.view.Entity.JOB;
import static io.skep.domain.view.JobFields.CREATION_TIME;
import static io.skep.domain.view.JobFields.TYPE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.StoreFixture;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Batch;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.ElementInstanceState;
import io.skep.domain.view.value.IncidentState;
import io.skep.domain.view.value.ProcessInstanceState;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The queries behind the statistics and the usual searches read a small part of a large history.
/// Each item that a search reads is an object, so the allocated bytes measure that. Prints their
/// CPU times; `-Dinstances=` sets the number of waiting instances.
class StatisticsCostTest {
  private static final int INSTANCES = Integer.getInteger("instances", 100_000);

  private static final Condition HAS_VALUE =
      Condition.all(VariableFields.NAME.equalTo("number"), VariableFields.VALUE.equalTo("5000"));

  /// What the gateway asks for a caller who sees masks. Every other variable is a masked copy.
  private static final Condition HAS_SHOWN_VALUE =
      Condition.all(
          HAS_VALUE,
          new Condition.Unrelated(
              new Condition.Related(
                  Entity.VARIABLE,
                  VariableFields.VARIABLE_KEY,
                  VariableFields.VARIABLE_KEY,
                  Condition.compare(VariableFields.SOURCE_NAMES, Operator.LIKE, "iban*"))));

  @TempDir private Path directory;

  private record Cost(long bytes, double ms) {}

  @Test
  void shouldNotReadEveryItem() throws Exception {
    try (var store = new StoreFixture(directory.resolve("1.db"))) {
      // given
      fill(store);
      var searcher = new Searcher(store.reader(), store.database);
      Cost scan =
          cost(
              () ->
                  searcher.search(
                      new Search(
                          JOB,
                          JobFields.RETRIES.equalTo(1L),
                          List.of(new Order(JobFields.ERROR_CODE, true)),
                          Page.first(1),
                          false)));
      System.out.printf("%d instances, a scan: %.1f ms%n", INSTANCES, scan.ms);

      for (var query : queries(searcher).entrySet()) {
        // when
        Cost cost = cost(query.getValue());

        // then
        System.out.printf("%s: %.1f ms%n", query.getKey(), cost.ms);
        assertTrue(
            cost.bytes < scan.bytes / 4,
            "%s: %d bytes, and %d for a scan".formatted(query.getKey(), cost.bytes, scan.bytes));
      }
      assertEquals(
          Set.of(new Tally.Group(List.of("t", "pay"), INSTANCES - 10)),
          queries(searcher).get("backlog").read());
      assertEquals(
          Set.of(new Tally.Group(List.of(), 1)),
          queries(searcher).get("a value, with masks").read());
      assertEquals(
          Set.of(new Tally.Group(List.of(), 20)), queries(searcher).get("a small process").read());
    }
  }

  private static Cost cost(Searcher.Reading<?> query) throws SQLException {
    var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    // Loads the classes.
    query.read();
    long bytes = threads.getCurrentThreadAllocatedBytes();
    long nanos = threads.getCurrentThreadCpuTime();
    query.read();
    return new Cost(
        threads.getCurrentThreadAllocatedBytes() - bytes,
        (threads.getCurrentThreadCpuTime() - nanos) / 1e6);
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
    Entity instance = Entity.PROCESS_INSTANCE;
    List<Field> byState = List.of(ProcessInstanceFields.STATE, ProcessInstanceFields.HAS_INCIDENT);
    queries.put("tasks", () -> searcher.search(RandomFiles.all(Entity.TASK)));
    queries.put("instances", () -> count(searcher, instance, Condition.ALWAYS, byState));
    Condition ofSmallProcess =
        Condition.all(
            ProcessInstanceFields.PROCESS_DEFINITION_KEY.equalTo(8L),
            withVariable(VariableFields.NAME.equalTo("number")));
    queries.put("a small process", () -> count(searcher, instance, ofSmallProcess, List.of()));
    Condition byValue = withVariable(HAS_VALUE);
    queries.put(
        "a value, with masks",
        () -> count(searcher, instance, withVariable(HAS_SHOWN_VALUE), List.of()));
    List<Order> newest = List.of(new Order(ProcessInstanceFields.START_DATE, true));
    for (var each :
        Map.of(
                "newest instances",
                Condition.ALWAYS,
                "a value",
                byValue,
                "with an incident",
                ProcessInstanceFields.HAS_INCIDENT.equalTo(true))
            .entrySet())
      queries.put(
          each.getKey(),
          () ->
              searcher.search(
                  new Search(instance, each.getValue(), newest, Page.first(10), false)));
    return queries;
  }

  private static Condition withVariable(Condition condition) {
    return new Condition.Related(
        Entity.VARIABLE,
        VariableFields.PROCESS_INSTANCE_KEY,
        ProcessInstanceFields.PROCESS_INSTANCE_KEY,
        condition);
  }

  private static Set<Tally.Group> count(
      Searcher searcher, Entity entity, Condition condition, List<Field> by) throws SQLException {
    return Set.copyOf(searcher.count(new Tally(entity, condition, by, null)));
  }

  private static Search first(Condition condition, boolean isNewest) {
    List<Order> orders = List.of(new Order(CREATION_TIME, isNewest));
    return new Search(JOB, condition, orders, Page.first(1), false);
  }

  /// Each instance has passed a start event and waits for a job. Ten, far apart, have an incident.
  /// The first twenty are of another process.
  private static void fill(StoreFixture store) throws SQLException {
    Statements.execute(
        store.connection,
        "INSERT INTO place(id, processDefinitionKey, tenantId, elementId) VALUES (1, 7, 't', 'order'), (2, 7, 't', 'start'), (3, 7, 't', 'pay'), (4, 8, 't', 'rare')");
    Batch batch = store.batch;
    for (long i = 1; i <= INSTANCES; i++) {
      long key = 8 * i;
      batch
          .begin(Entity.PROCESS_INSTANCE, key)
          .setPlace(i <= 20 ? 4 : 1)
          .set(ProcessInstanceFields.STATE, ProcessInstanceState.ACTIVE)
          .set(ProcessInstanceFields.START_DATE, i);
      for (int element = 1; element <= 2; element++)
        batch
            .begin(ELEMENT_INSTANCE, key + element)
            .setPlace(1L + element)
            .set(
                ElementInstanceFields.STATE,
                element == 1 ? ElementInstanceState.COMPLETED : ElementInstanceState.ACTIVE)
            .set(ElementInstanceFields.PROCESS_INSTANCE_KEY, key);
      batch
          .begin(JOB, key + 3)
          .setPlace(3)
          .set(TYPE, "pay")
          .set(JobFields.RETRIES, 1 + i % 2)
          .set(CREATION_TIME, i)
          .set(JobFields.PROCESS_INSTANCE_KEY, key);
      batch
          .begin(Entity.VARIABLE, key + 4)
          .set(VariableFields.NAME, "number")
          .set(VariableFields.VALUE, Long.toString(i))
          .set(VariableFields.SOURCE_NAMES, List.of(i % 2 == 0 ? "order" : "iban"))
          .set(VariableFields.PROCESS_INSTANCE_KEY, key);
      if (i % (INSTANCES / 10) != 0) continue;
      batch
          .begin(Entity.INCIDENT, key + 5)
          .setPlace(3)
          .set(IncidentFields.STATE, IncidentState.ACTIVE)
          .set(IncidentFields.JOB_KEY, key + 3)
          .set(IncidentFields.ELEMENT_INSTANCE_KEY, key + 2)
          .set(IncidentFields.PROCESS_INSTANCE_KEY, key);
      store.write();
    }
    store.write();
  }
}
