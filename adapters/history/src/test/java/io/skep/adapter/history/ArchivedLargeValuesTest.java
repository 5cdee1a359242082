package io.skep.adapter.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.postgres.PostgresServer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Each;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.FakeResources;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.engine.admin.history.HistoryCommand;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobEvent.JobCreated;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// Large values that move to PostgreSQL. It uses the bare engine, like [LargeValueSizeTest].
@EnabledIfSystemProperty(named = PostgresServer.PORT, matches = "\\d+")
@Timeout(240)
class ArchivedLargeValuesTest {
  private static final int PARTITION = 1;

  @TempDir private Path directory;
  private final FakeResources resources = new FakeResources();
  private final Engine engine = new Engine(1, 1, resources, true);
  private final ArrayDeque<Long> jobs = new ArrayDeque<>();
  private final Random random = new Random(1);
  private PostgresServer server;
  private LocalHistory history;
  private LocalRetention retention;
  private long nowMs = EngineFixture.START_MS;

  @BeforeEach
  void open() throws Exception {
    server = new PostgresServer();
    var settings =
        new HistorySettings(true, directory, Duration.ofDays(36_500), 0, server.settings(null));
    history = HistoryFixture.open(settings);
    retention = new LocalRetention(settings, history, HistoryDisk::measure);
    deploy(ModelBuilder.process("child").start("start").task("work").end("end"));
    deploy(
        ModelBuilder.process("batch").start("start").each(Each.of("orders")).call("call", "child"));
  }

  @AfterEach
  void close() throws Exception {
    history.stop();
    server.close();
  }

  private void process(Command command) {
    Outcome outcome = engine.process(command, ++nowMs, 1, 1);
    assertNull(outcome.fault());
    for (Event event : outcome.events()) if (event instanceof JobCreated) jobs.add(event.key());
    history.accept(
        PARTITION,
        engine.position(),
        nowMs,
        Engine.LOGIC_VERSION,
        List.copyOf(outcome.events()),
        List.copyOf(outcome.causes()));
    history.awaitRoom(PARTITION);
    if (engine.hasBacklog()) process(new ContinueFollowUps());
  }

  private void deploy(ModelBuilder model) {
    ProcessModel built = model.build();
    var file = resources.file(built.bpmnProcessId() + ".bpmn", built);
    process(new DeployResources(List.of(file), EngineFixture.TENANT));
  }

  private void complete(String name, String value) {
    var variables = JsonObject.of(List.of(name), List.of(value.getBytes(UTF_8)));
    process(new CompleteJob(jobs.remove(), variables, null, "", ""));
  }

  private Hits search(Search search) {
    return history.search(PARTITION, engine.position(), search).toCompletableFuture().join();
  }

  private static Search first(Entity entity, Condition condition, Order... orders) {
    return new Search(entity, condition, List.of(orders), Page.first(20), true);
  }

  private void archive() {
    while (true) {
      search(first(Entity.PROCESS_DEFINITION, Condition.ALWAYS));
      Expiry due = retention.due(PARTITION, 0, nowMs + 1).toCompletableFuture().join().expiry();
      if (due.isEmpty()) return;
      process(new HistoryCommand.ExpireHistory(due));
    }
  }

  /// A list whose items have about 215 bytes, which PostgreSQL cannot compress.
  private String list(int items) {
    return Stream.generate(() -> "\"" + new BigInteger(1_096, random).toString(36) + "\"")
        .limit(items)
        .collect(joining(",", "[", "]"));
  }

  @Test
  void shouldStoreTheListOfACallActivityOnce() throws Exception {
    // given
    String orders = list(1_000);
    process(EngineFixture.createCommand("batch", "{\"orders\":" + orders + "}"));
    while (!jobs.isEmpty())
      process(new CompleteJob(jobs.remove(), JsonObject.empty(), null, "", ""));

    // when
    archive();

    // then
    assertEquals(
        1_001, server.number("SELECT count(*) FROM variable WHERE value = '" + orders + "'"));
    long bytes =
        server.number(
            "SELECT sum(pg_total_relation_size(oid)) FROM pg_class"
                + " WHERE relkind = 'r' AND relnamespace = current_schema()::regnamespace");
    assertTrue(bytes < 10_000_000, bytes + " bytes");
  }

  @Test
  void shouldAnswerSearchesForSharedValuesAsBefore() throws Exception {
    // given values that differ only beyond their indexed prefix, and also as former values
    String start = "{\"a\":\"😀'\\\\%s\",\"n\":".formatted("ä".repeat(3_000));
    for (int n = 1; n <= 2; n++) {
      process(EngineFixture.createCommand("batch", "{\"orders\":[1,2],\"v\":" + start + n + "}}"));
      while (!jobs.isEmpty()) complete("v", start + "3}");
    }
    Condition isThird = VariableFields.VALUE.compare(Operator.EQUAL, start + "3}");
    var aboveTwo = new Condition.Compare(VariableFields.VALUE, Operator.GREATER, List.of("2"));
    List<Search> searches =
        List.of(
            first(Entity.VARIABLE, Condition.ALWAYS, new Order(VariableFields.VALUE, true)),
            first(Entity.VARIABLE, isThird),
            first(Entity.VARIABLE, VariableFields.VALUE.compare(Operator.NOT_EQUAL, start + "3}")),
            first(Entity.VARIABLE, new Condition.Member(aboveTwo, List.of("n"))),
            first(Entity.VARIABLE_VALUE, VariableValueFields.VALUE.compare(Operator.LIKE, "*:2}")),
            first(
                Entity.PROCESS_INSTANCE,
                new Condition.Related(
                    Entity.VARIABLE,
                    VariableFields.PROCESS_INSTANCE_KEY,
                    ProcessInstanceFields.PROCESS_INSTANCE_KEY,
                    isThird)));
    List<Hits> before = searches.stream().map(this::search).toList();
    assertTrue(before.stream().allMatch(hits -> hits.total() > 0));

    // when
    archive();

    // then
    assertEquals(6, server.number("SELECT count(*) FROM process_instance"));
    assertEquals(2, server.number("SELECT count(*) FROM skep_variable_value_shared"));
    assertEquals(before, searches.stream().map(this::search).toList());
  }
}
