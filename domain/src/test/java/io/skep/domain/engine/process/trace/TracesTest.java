package io.skep.domain.engine.process.trace;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.createCommand;
import static io.skep.domain.engine.EngineFixture.json;
import static io.skep.domain.engine.Events.message;
import static io.skep.domain.engine.Events.signal;
import static io.skep.domain.engine.ModelBuilder.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.EngineSurvey;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.admin.envelope.TracedCommand;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.engine.kernel.trace.ConfigureTracing;
import io.skep.domain.engine.kernel.trace.InstanceTrace;
import io.skep.domain.engine.kernel.trace.OpenSpan;
import io.skep.domain.engine.kernel.trace.Sampling;
import io.skep.domain.engine.kernel.trace.SpanNote;
import io.skep.domain.engine.kernel.trace.SpanNote.Kind;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.engine.operation.dryrun.DryRun;
import io.skep.domain.engine.operation.modification.ModificationCommand.Activation;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.transfer.ImportCommand.ImportInstance;
import io.skep.domain.engine.operation.transfer.ImportOptions;
import io.skep.domain.engine.operation.transfer.ImportOptions.Suspension;
import io.skep.domain.engine.operation.transfer.InstanceExport;
import io.skep.domain.engine.process.element.ElementEvent.TraceGiven;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobChanges;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAtOnce;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.engine.process.trace.EndedSpan.Ending;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The fixture restarts the engine from a checkpoint every few turns.
class TracesTest {
  private static final Sampling ALL = Sampling.of(true, 1);
  private static final TraceContext CALLER = new TraceContext(1, 2, 3, 1, "shop=7");
  private static final TraceContext OTHER = new TraceContext(4, 5, 6, 1, "");

  private final EngineFixture engine = new EngineFixture();

  @BeforeEach
  void switchOn() {
    engine.process(new ConfigureTracing(ALL));
  }

  private static ModelBuilder order() {
    return process("order").start("start").task("pay").end("end");
  }

  private static Command publish(String name, String key, TraceContext trace) {
    return new TracedCommand(new PublishMessage(name, key, 60_000, "", json("{}"), TENANT), trace);
  }

  private static List<EndedSpan> spans(EngineFixture of, String id) {
    return of.spans().stream()
        .filter(span -> span.place().element().id().equals(id) && span.ending() != Ending.INCIDENT)
        .toList();
  }

  private EndedSpan span(String id) {
    assertEquals(1, spans(engine, id).size(), id);
    return spans(engine, id).getFirst();
  }

  private static void assertChild(TraceContext parent, EndedSpan child) {
    assertEquals(parent, child.context().withSpan(child.parentSpanId()));
  }

  private static List<Kind> kinds(EndedSpan span) {
    return span.notes().stream().map(SpanNote::kind).toList();
  }

  private static TraceContext contextOf(ActivatedJob job) {
    int parent = job.customHeaders().indexOf("traceparent");
    int state = job.customHeaders().indexOf("tracestate");
    return TraceContext.parse(
        parent < 0 ? null : Json.unquote(job.customHeaders().value(parent)),
        state < 0 ? null : Json.unquote(job.customHeaders().value(state)));
  }

  @Test
  void shouldNestSpansByScopesAndCallsBeneathTheCaller() {
    // given
    engine.deploy(order());
    engine.deploy(
        process("shop")
            .start("begin")
            .subProcess("sub")
            .start("in")
            .call("call", "order")
            .endSubProcess());
    engine.process(new TracedCommand(createCommand("shop", "{}"), CALLER));

    // when
    ActivatedJob job = engine.activate("pay");
    engine.pass(Duration.ofDays(200));
    engine.complete(job, "{}");

    // then
    assertChild(CALLER, span("shop"));
    assertChild(span("shop").context(), span("sub"));
    assertChild(span("sub").context(), span("call"));
    assertChild(span("call").context(), span("order"));
    assertChild(span("order").context(), span("pay"));
    assertEquals(span("pay").context(), contextOf(job));
    assertEquals(
        List.of(span("shop")), engine.spans().stream().filter(EndedSpan::isParentRemote).toList());
    assertEquals(Duration.ofDays(200).toMillis(), span("pay").endMs() - span("pay").startMs());
  }

  @Test
  void shouldLeaveTheModelsOwnHeader() {
    // given
    engine.deploy(process("order").start("start").task("pay").headers("{\"TraceParent\":\"own\"}"));

    // when
    engine.process(new TracedCommand(createCommand("order", "{}"), CALLER));

    // then
    assertEquals("{\"TraceParent\":\"own\"}", engine.activate("pay").customHeaders().toString());
  }

  @Test
  void shouldPassAnUnsampledTraceToWorkersAndEndNoSpans() {
    // given
    engine.deploy(order());
    var unsampled = new TraceContext(1, 2, 3, 0, "");
    engine.process(new TracedCommand(createCommand("order", "{}"), unsampled));

    // when
    ActivatedJob job = engine.activate("pay");
    engine.complete(job, "{}");

    // then
    assertEquals(unsampled, contextOf(job).withSpan(3));
    assertEquals(List.of(), engine.spans());
  }

  @Test
  void shouldSampleAShareAndKeepTheIdsOfClustersApart() {
    // given
    Sampling tenth = Sampling.of(true, 0.1);
    var ids = new HashSet<String>();
    int sampled = 0;

    // when: the same keys at the same time, with other seeds
    for (int i = 0; i < 10_000; i++) {
      TraceContext context = InstanceTrace.begin(null, tenth, i % 100, i / 100, 0).context();
      ids.add(context.traceId());
      if (context.isSampled()) sampled++;
    }

    // then
    assertEquals(10_000, ids.size());
    assertEquals(1_000, sampled, 100);
    assertFalse(Sampling.of(false, 0).takes(0, CALLER));
    assertTrue(Sampling.of(true, 0).takes(0, CALLER));
  }

  @Test
  void shouldTraceNothingThatBeganWhileItWasOffNorWhileItIs() {
    // given
    engine.deploy(order());
    engine.deploy(process("shop").start("begin").task("wait").call("call", "order"));
    engine.create("order");
    engine.process(new ConfigureTracing(null));
    engine.process(new TracedCommand(createCommand("shop", "{}"), CALLER));
    int before = engine.spans().size();

    // when
    ActivatedJob whileOff = engine.activate("pay");
    engine.complete(whileOff, "{}");
    engine.process(new ConfigureTracing(ALL));
    engine.work("wait");
    ActivatedJob afterwards = engine.activate("pay");
    engine.complete(afterwards, "{}");

    // then
    assertNull(contextOf(whileOff));
    assertNull(contextOf(afterwards));
    assertEquals(before, engine.spans().size());
  }

  @Test
  void shouldShowAnIncidentAtOnceAndFailuresAtTheEnd() {
    // given
    engine.deploy(order());
    engine.create("order");
    ActivatedJob job = engine.activate("pay");

    // when
    engine.fail(job, 0, 0);
    EndedSpan incident = engine.spans().getLast();
    engine.process(JobChanges.NONE.withRetries(1).of(job.key(), ""));
    engine.resolve(engine.incident().key());
    engine.work("pay");

    // then
    assertEquals(Ending.INCIDENT, incident.ending());
    assertChild(span("pay").context(), incident);
    assertEquals(
        List.of(
            Kind.JOB_ACTIVATED,
            Kind.JOB_FAILED,
            Kind.INCIDENT_CREATED,
            Kind.INCIDENT_RESOLVED,
            Kind.JOB_ACTIVATED),
        kinds(span("pay")));
  }

  @Test
  void shouldKeepOnlyTheNewestNotes() {
    // given
    engine.deploy(order());
    long key = engine.create("order");

    // when
    for (int retries = 20; retries > 0; retries--) engine.fail(engine.activate("pay"), retries, 0);
    engine.cancel(key);

    // then
    assertEquals(Ending.TERMINATED, span("pay").ending());
    assertEquals(OpenSpan.MAX_NOTES, span("pay").notes().size());
    assertEquals(40 - OpenSpan.MAX_NOTES, span("pay").droppedNotes());
    assertEquals(1, span("pay").notes().getLast().retries());
  }

  @Test
  void shouldLinkMessagesThatComeFromAnotherPartition() {
    // given
    var partitions = new Partitions(2);
    EngineFixture first = partitions.get(1);
    first.process(new ConfigureTracing(ALL));
    partitions.deploy(
        process("order")
            .start("start")
            .waitFor("kept", message("a", "id"))
            .waitFor("awaited", message("b", "id")));
    String key = partitions.correlationKeyOf(2);
    partitions.get(2).process(publish("a", key, OTHER));
    partitions.get(2).restart();

    // when
    first.create("order", "{\"id\":\"%s\"}".formatted(key));
    partitions.settle();
    partitions
        .get(2)
        .process(new TracedCommand(new CorrelateAtOnce("b", key, json("{}"), TENANT), CALLER));
    partitions.settle();

    // then
    assertEquals(OTHER, spans(first, "kept").getFirst().notes().getFirst().link());
    assertEquals(3, spans(first, "awaited").getFirst().notes().getFirst().link().spanId());
  }

  @Test
  void shouldContinueTheTraceOfAMessageThatStartsLater() {
    // given
    engine.deploy(process("order").startOnMessage("start", "placed").task("pay"));
    engine.process(publish("placed", "a", CALLER));
    engine.process(publish("placed", "a", OTHER));
    engine.publish("placed", "a", "{}");

    // when
    for (int i = 0; i < 3; i++) engine.work("pay");

    // then
    assertChild(CALLER, spans(engine, "order").get(0));
    assertChild(OTHER, spans(engine, "order").get(1));
    assertEquals(0, spans(engine, "order").get(2).parentSpanId());
  }

  @Test
  void shouldContinueTheTraceOfASignal() {
    // given
    engine.deploy(process("first").startOnSignal("a", "go").broadcast("throw", signal("on")));
    engine.deploy(process("second").startOnSignal("b", "on"));

    // when
    engine.process(new TracedCommand(new BroadcastSignal("go", json("{}"), TENANT), CALLER));

    // then
    assertChild(CALLER, span("first"));
    assertChild(span("throw").context(), span("second"));
  }

  @Test
  void shouldKeepItsIdsThroughRepairsAndEndNothingInADryRun() {
    // given
    engine.deploy(order());
    long target = engine.deploy(process("new").start("start").task("charge").task("ship")).key();
    long key = engine.create("order");
    TraceContext given = contextOf(engine.activate("pay"));
    var modify =
        new ModifyProcessInstance(
            key,
            List.of(new Activation("ship", -1, List.of())),
            List.of(engine.element("pay").key()));

    // when
    engine.process(new SuspendProcessInstance(key));
    engine.process(new ResumeProcessInstance(key));
    engine.process(new MigrateProcessInstance(key, target, List.of(new Mapping("pay", "charge"))));
    engine.process(new DryRun(modify));
    engine.process(modify);
    engine.work("ship");

    // then
    assertEquals(given, span("charge").context());
    assertChild(span("new").context(), span("ship"));
    assertEquals(
        List.of(
            Kind.INSTANCE_SUSPENDED,
            Kind.INSTANCE_RESUMED,
            Kind.INSTANCE_MIGRATED,
            Kind.INSTANCE_MODIFIED),
        kinds(span("new")));
  }

  /// An instance with an incident beneath a call activity, as its export has it.
  private JsonObject exportTo(EngineFixture target) {
    target.process(new ConfigureTracing(ALL));
    for (EngineFixture each : List.of(engine, target)) {
      each.deploy(order());
      each.deploy(process("shop").start("begin").call("call", "order"));
    }
    engine.process(new TracedCommand(createCommand("shop", "{}"), CALLER));
    engine.fail(engine.activate("pay"), 0, 0);
    long key = engine.element("call").processInstanceKey();
    JsonObject instance = InstanceExport.of(engine.state(), key, "old", 1 << 20).instance();
    engine.cancel(key);
    return instance;
  }

  @Test
  void shouldContinueTheTraceOfAnImportedInstance() {
    // given
    var target = new EngineFixture();
    JsonObject instance = exportTo(target);

    // when
    target.process(new ImportInstance(instance, ImportOptions.USUAL));
    target.cancel(target.element("call").processInstanceKey());

    // then
    assertChild(span("shop").context(), spans(target, "shop").getFirst());
    assertChild(spans(target, "call").getFirst().context(), spans(target, "order").getFirst());
  }

  @Test
  void shouldEndNoSpanForAnImportThatIsTriedOrRefused() {
    // given
    var target = new EngineFixture();
    JsonObject instance = exportTo(target);
    var malformed = json(instance.toString().replace("\"00-", "\"0-"));

    // when
    target.process(
        new ImportInstance(instance, new ImportOptions(Suspension.AS_WRITTEN, false, true)));
    var refusal = target.process(new ImportInstance(malformed, ImportOptions.USUAL)).answer();

    // then
    assertTrue(refusal.toString().contains("Expected a traceparent"), refusal::toString);
    assertEquals(List.of(), target.spans());
  }

  @Test
  void shouldIncludeTheTraceWhenTheHistoryIsRebuilt() {
    // given
    engine.deploy(order());
    long key = engine.create("order");
    engine.restart();

    // when
    var events = new ArrayList<Event>();
    var survey = new EngineSurvey(engine.engine());
    while (survey.next(events::add)) {}

    // then
    assertTrue(events.contains(new TraceGiven(key, engine.state().elements().get(key).trace())));
  }

  @Test
  void shouldKeepTracingAfterAPurge() {
    // given
    engine.process(new PurgePartition(List.of()));
    engine.deploy(order());

    // when
    engine.create("order");
    engine.create("order");

    // then
    assertNotEquals(
        contextOf(engine.activate("pay")).traceId(), contextOf(engine.activate("pay")).traceId());
  }
}
