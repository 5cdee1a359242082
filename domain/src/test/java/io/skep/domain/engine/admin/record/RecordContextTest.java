package io.skep.domain.engine.admin.record;

import static io.skep.domain.engine.EngineFixture.createCommand;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivating;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.job.JobEvent.JobCompleted;
import io.skep.domain.engine.process.variable.VariableEvent.VariableCreated;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RecordContextTest {
  private final EngineFixture partition = new EngineFixture();
  private final List<Record> records = new ArrayList<>();

  RecordContextTest() {
    partition.onStep(step -> records.addAll(step.records()));
  }

  private List<RecordContext> contexts(Class<? extends Event> type, String elementId) {
    return records.stream()
        .filter(record -> type.isInstance(record.content()))
        .map(Record::context)
        .filter(context -> context.place().element().id().equals(elementId))
        .toList();
  }

  @Test
  void shouldIncludeTheCallerFromTheFirstRecordToTheLast() {
    // given
    partition.deploy(ModelBuilder.process("payment").start("begin").task("charge").end("done"));
    partition.deploy(
        ModelBuilder.process("order").start("start").call("pay", "payment").end("end"));

    // when
    long order = partition.create("order");
    ElementInstance pay = partition.element("pay");
    partition.work("charge");

    // then
    var ofCalled = new ArrayList<>(contexts(ElementEvent.LifeEvent.class, "payment"));
    assertEquals(4, ofCalled.size());
    ofCalled.addAll(contexts(ElementEvent.LifeEvent.class, "charge"));
    assertEquals(8, ofCalled.size());
    for (RecordContext context : ofCalled) {
      assertEquals(pay.place(), context.caller().place());
      assertEquals(List.of(order, pay.key()), context.caller().scopes());
      assertEquals(order, context.rootProcessInstanceKey());
    }
    assertNull(contexts(ElementActivating.class, "pay").getFirst().caller());
  }

  @Test
  void shouldIncludeTheEnclosingScopesOfAnElement() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .subProcess("packing")
            .start("in")
            .task("pack")
            .endSubProcess());

    // when
    long order = partition.create("order");

    // then
    long packing = partition.element("packing").key();
    long pack = partition.element("pack").key();
    assertEquals(
        List.of(order, packing, pack),
        contexts(ElementActivating.class, "pack").getFirst().scopes());
    assertEquals(List.of(order), contexts(ElementActivating.class, "order").getFirst().scopes());
  }

  @Test
  void shouldIncludeTheInstanceDetailsFromTheFirstRecord() {
    // given
    partition.deploy(ModelBuilder.process("order").start("start").task("work").end("end"));
    var details = new InstanceDetails(List.of("urgent"), "R-17", List.of());

    // when
    partition.process(createCommand("order", "{}").with(List.of(), details));

    // then
    for (RecordContext context : contexts(ElementEvent.LifeEvent.class, "order"))
      assertEquals(details, context.details());
  }

  @Test
  void shouldIncludeTheActivationOfAJobAndTheScopeOfAVariable() {
    // given
    partition.deploy(ModelBuilder.process("order").start("start").task("work").end("end"));
    partition.create("order", "{\"total\":12}");

    // when
    var job = partition.activate("work");
    partition.complete(job, "{}");

    // then
    var activation = contexts(JobCompleted.class, "work").getFirst().activation();
    assertEquals(job.retries(), activation.retries());
    assertEquals(job.worker(), activation.worker());
    assertEquals(job.deadlineMs(), activation.deadlineMs());
    var place = contexts(VariableCreated.class, "order").getFirst().place();
    assertEquals("order", place.definition().bpmnProcessId());
    assertNotNull(place.definition().tenantId());
  }

  @Test
  @Tag("slow")
  void shouldKeepTheRootInstanceKeyAtAnyCallDepth() {
    // given
    partition.deploy(ModelBuilder.process("again").start("start").call("call", "again").end("end"));

    // when
    long first = partition.create("again");
    partition.settle();

    // then
    var contexts = contexts(ElementActivating.class, "again");
    assertEquals(1_001, contexts.size());
    for (RecordContext context : contexts) assertEquals(first, context.rootProcessInstanceKey());
  }
}
