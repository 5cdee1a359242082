package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.EngineSurvey;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The state of an instance in the history: active, suspended or with an incident.
@Timeout(60)
class InstanceStateTest {
  private static final Entity INSTANCE = Entity.PROCESS_INSTANCE;
  private static final Entity ELEMENT = Entity.ELEMENT_INSTANCE;

  @TempDir private Path directory;
  private HistoryFixture fixture;
  private EngineFixture engine;

  @BeforeEach
  void open() {
    fixture = new HistoryFixture(directory);
    engine = fixture.engine;
    engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  /// The values of a field, by the order of keys.
  private List<Object> of(Entity entity, String field, Condition condition) {
    return fixture.all(entity, condition).stream().map(each -> each.get(field)).toList();
  }

  private List<Object> in(String... states) {
    return of(
        INSTANCE,
        "processInstanceKey",
        Condition.compare(INSTANCE.field("state"), Operator.IN, (Object[]) states));
  }

  @Test
  @Tag("slow")
  void shouldSayWhichInstancesAreSuspended() {
    // given
    long suspendedKey = engine.create("order");
    long activeKey = engine.create("order");
    long endedKey = engine.create("order");
    engine.cancel(endedKey);

    // when
    engine.process(new SuspendProcessInstance(suspendedKey));

    // then
    assertEquals(List.of(suspendedKey), in("SUSPENDED"));
    assertEquals(List.of(activeKey), in("ACTIVE"));
    assertEquals(List.of(suspendedKey, activeKey), in("ACTIVE", "SUSPENDED"));

    // and when: the files are lost
    var survey = new EngineSurvey(engine.engine());
    try (var other = new HistoryFixture(directory.resolve("other"))) {
      other.history().startAfter(1, fixture.position(), survey::next);
      var search = new Search(INSTANCE, Condition.ALWAYS, List.of(), Page.first(10), false);
      var found =
          other.history().search(1, fixture.position(), search).toCompletableFuture().join();
      assertEquals(
          List.of("SUSPENDED", "ACTIVE"),
          found.hits().stream().map(hit -> hit.value(INSTANCE.field("state"))).toList());
    }

    // and when
    engine.process(new ResumeProcessInstance(suspendedKey));

    // then
    assertEquals(List.of(), in("SUSPENDED"));
    assertEquals(List.of(suspendedKey, activeKey), in("ACTIVE"));
  }

  @Test
  void shouldCountIncidentsOfCalledInstancesAsTheCallers() {
    // given
    engine.deploy(ModelBuilder.process("caller").start("start").call("call", "order").end("end"));
    engine.deploy(ModelBuilder.process("outer").start("start").call("call", "caller").end("end"));
    engine.create("outer");
    var stuck = ProcessInstanceFields.HAS_INCIDENT.equalTo(true);
    var stuckElement = ElementInstanceFields.HAS_INCIDENT.equalTo(true);
    assertEquals(List.of(), of(INSTANCE, "processDefinitionId", stuck));

    // when
    engine.fail(engine.activate("pay"), 0, 0);
    long freeKey = engine.create("outer");

    // then
    assertEquals(List.of("outer", "caller", "order"), of(INSTANCE, "processDefinitionId", stuck));
    assertEquals(
        List.of(true, true, true, false, false, false),
        of(INSTANCE, "hasIncident", Condition.ALWAYS));
    assertEquals(List.of("call", "call", "pay"), of(ELEMENT, "elementId", stuckElement));
    assertEquals(
        List.of(freeKey),
        of(
            INSTANCE,
            "processInstanceKey",
            Condition.all(
                ProcessInstanceFields.HAS_INCIDENT.equalTo(false),
                ProcessInstanceFields.PROCESS_DEFINITION_ID.equalTo("outer"))));
  }
}
