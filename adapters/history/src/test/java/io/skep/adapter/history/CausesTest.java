package io.skep.adapter.history;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.ModelGenerator;
import io.skep.domain.engine.OpenProfile;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.RandomClient;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.signal.SignalCommand.DistributeSignal;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.CauseFields;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.CausePayload;
import io.skep.domain.view.value.CauseType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class CausesTest {
  private HistoryFixture fixture;
  private EngineFixture engine;
  @TempDir private Path directory;

  @BeforeEach
  void open() {
    fixture = new HistoryFixture(directory.resolve("first"));
    engine = fixture.engine;
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private List<Hit> all(Entity entity) {
    return fixture
        .search(new Search(entity, Condition.ALWAYS, List.of(), Page.first(10_000), true))
        .hits();
  }

  private JsonObject payloadOf(Hit cause) {
    return CausePayload.of(cause)
        .resolve(
            stored ->
                all(Entity.VARIABLE_VALUE).stream()
                    .filter(
                        each ->
                            VariableValueFields.VARIABLE_KEY.of(each) == stored.variableKey()
                                && each.id() > stored.asOf())
                    .map(VariableValueFields.VALUE::of)
                    .findFirst()
                    .orElseGet(
                        () ->
                            VariableFields.VALUE.of(
                                fixture
                                    .search(Search.one(Entity.VARIABLE, stored.variableKey()))
                                    .hits()
                                    .getFirst()))
                    .getBytes(UTF_8));
  }

  private List<String> causes() {
    return all(Entity.CAUSE).stream()
        .map(
            cause ->
                "%s %s %s %s"
                    .formatted(
                        CauseFields.TYPE.of(cause),
                        CauseFields.ELEMENT_ID.of(cause),
                        payloadOf(cause),
                        CauseFields.DETAILS.of(cause))
                    .replace("\"", ""))
        .toList();
  }

  @Test
  void shouldRecordEachInputInOrderWithItsElementAndPayload() {
    // given
    engine.deploy(ModelBuilder.process("child").start("begin").task("pay").end("paid"));
    engine.deploy(
        ModelBuilder.process("order")
            .start("start")
            .call("call", "child")
            .waitFor("news", Events.message("news", "id"))
            .waitFor("go", Events.signal("go"))
            .waitFor("pause", Events.after("PT1S"))
            .task("ship"));

    // when
    long instance = engine.create("order", "{'id':'a'}");
    engine.fail(engine.activate("pay"), 0, 0);
    engine.process(new ResolveIncident(engine.incident().key(), true));
    engine.setVariables(instance, "{'id':'a'}");
    engine.publish("news", "a", "{'early':true}");
    engine.complete(engine.activate("pay"), "{'paid':1}");
    engine.broadcast("go", "{'s':2}");
    engine.pass(Duration.ofSeconds(1));
    engine.resolve(instance);
    engine.cancel(instance);

    // then
    assertEquals(
        List.of(
            "START order {id:a} null",
            "CALL child {} null",
            "JOB_FAILURE pay {} {retries:0,backoffMs:0,activationNumber:N}",
            "INCIDENT_RESOLUTION pay {} {withCurrentInputs:true}",
            "VARIABLES order {id:a} null",
            "JOB_COMPLETION pay {paid:1} null",
            "RELATED_INSTANCE call {} null",
            "MESSAGE news {early:true} {name:news,correlationKey:a}",
            "SIGNAL go {s:2} {name:go}",
            "TIMER pause {} {dueDate:2026-03-02T00:00:01Z}",
            "CANCELLATION order {} null"),
        causes().stream().map(each -> each.replaceAll("\\d{16}", "N")).toList());
  }

  @Test
  void shouldReferToLongValuesAlsoIfTheyAreRepeatedOrReplaced() {
    // given
    engine.deploy(ModelBuilder.process("order").start("start").task("pay").task("ship").end("end"));
    String first = "{'a':1,'big':'%s','z':2}".formatted("x".repeat(500));
    String second = "{'big':'%s','other':'%s'}".formatted("y".repeat(500), "z".repeat(500));

    // when
    engine.create("order", first);
    engine.complete(engine.activate("pay"), first);
    engine.complete(engine.activate("ship"), second);

    // then
    List<Hit> causes = all(Entity.CAUSE);
    assertEquals(
        List.of(json(first), json(first), json(second)),
        causes.stream().map(this::payloadOf).toList());
    assertEquals(
        List.of(json("{'a':1,'z':2}"), json("{'a':1,'z':2}"), json("{}")),
        causes.stream().map(each -> CausePayload.of(each).inline()).toList());
  }

  @Test
  void shouldRecordTheClusterVariablesAndRandomNumbersThatExpressionsRead() {
    // given
    var drawn = new ArrayList<Long>();
    Expression reading =
        new Expression() {
          @Override
          public String text() {
            return "camunda.vars.env.rate";
          }

          @Override
          public List<List<String>> paths() {
            return List.of(List.of("camunda", "vars", "env", "rate"));
          }

          @Override
          public Evaluation evaluate(EvaluationContext context) {
            drawn.add(context.nextRandom());
            return FakeExpression.of("", visible -> visible.has("camunda")).evaluate(context);
          }
        };
    engine.deploy(
        ModelBuilder.process("order")
            .startOnSignal("start", "go")
            .exclusive("choose")
            .when(reading)
            .end("end"));
    engine.deploy(
        ModelBuilder.process("other")
            .startOnSignal("start", "go")
            .exclusive("choose")
            .when(reading)
            .end("end"));
    for (String name : List.of("rate", "unread"))
      engine.process(
          new CreateClusterVariable(name, "7".getBytes(UTF_8), TENANT, false, json("{}")));

    // when
    engine.broadcast("go", "{'a':1}");

    // then
    assertEquals(List.of("EVENT_START start {a:1} null", "EVENT_START start {a:1} null"), causes());
    var repeated = new ArrayList<Long>();
    for (Hit cause : all(Entity.CAUSE)) {
      assertEquals(
          "{\"cluster\":{},\"tenant\":{\"rate\":7}}", CauseFields.CLUSTER_VARIABLES.of(cause));
      String draws = CauseFields.RANDOM_DRAWS.of(cause);
      String seed = Json.unquote(json(draws.substring(1, draws.length() - 1)).value(0));
      repeated.add(new SplittableRandom(Long.parseLong(seed)).nextLong());
    }
    assertEquals(drawn, repeated);
  }

  @Test
  void shouldNameTheSignalThatHasStartedAnInstance() {
    engine.deploy(ModelBuilder.process("order").startOnSignal("start", "go").task("pay"));

    var signal = (Answer.Done) engine.broadcast("go", "{}");

    assertEquals(List.of(signal.key()), targetsOf(CauseType.EVENT_START));
  }

  @Test
  void shouldNameTheSignalOfAnotherPartitionForAllItsReceivers() {
    // given more receivers than one step reaches
    engine.deploy(
        ModelBuilder.process("order").start("start").waitFor("wait", Events.signal("go")));
    for (int i = 0; i < 120; i++) engine.create("order");
    long signalKey = (2L << 51) + 7;

    // when
    engine.process(new DistributeSignal(signalKey, "go", json("{}"), TENANT));
    engine.settle();

    // then
    assertEquals(Collections.nCopies(120, signalKey), targetsOf(CauseType.SIGNAL));
  }

  private List<Long> targetsOf(CauseType type) {
    return all(Entity.CAUSE).stream()
        .filter(cause -> CauseFields.TYPE.of(cause) == type)
        .map(CauseFields.TARGET_KEY::of)
        .toList();
  }

  @Test
  void shouldShowThatAnInstanceFromOlderLogicIsIncomplete() {
    // given
    engine.follow(16);
    engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
    engine.create("order");
    assertEquals(List.of(), causes());

    // when
    engine.follow(17);
    engine.work("pay");

    // then
    assertEquals(List.of("JOB_COMPLETION pay {} null"), causes());
    assertFalse(CauseType.areComplete(List.of(CauseFields.TYPE.of(all(Entity.CAUSE).getFirst()))));
  }

  /// Repeat a failure with `-Dseed=`.
  @Test
  void shouldHaveACauseForEachItemOfRandomInstances() {
    long first = Seeds.first();
    for (long seed = first; seed < first + Integer.getInteger("seeds", 8); seed++) {
      // given
      fixture.close();
      fixture = new HistoryFixture(directory.resolve("seed" + seed));
      var random = new SplittableRandom(seed);
      var partitions = new Partitions(1 + random.nextInt(2));
      EngineFixture own = partitions.get(1);
      fixture.engine = own;
      // As on a broker, the time of the history does not follow a clock that goes back.
      own.onStep(
          step ->
              fixture
                  .history()
                  .accept(
                      1,
                      fixture.position(),
                      own.engine().nowMs(),
                      step.logicVersion(),
                      step.events(),
                      step.causes()));
      var ids = List.of("one", OpenProfile.CALLED);
      for (String id : ids) {
        long model = random.nextLong();
        // Migrations need two versions.
        for (int version = 0; version < 2; version++)
          partitions.deploy(ModelGenerator.open(id, new SplittableRandom(model)));
      }
      if (random.nextBoolean()) partitions.get(1).limitFollowUps(1 + random.nextInt(20));
      var client = new RandomClient(random, partitions, 1, ids);
      client.changesInstances();

      // when
      for (int step = 0; step < 120; step++) {
        client.step();
        if (random.nextInt(5) == 0) partitions.settle();
      }

      // then
      assertCausesExplainItems("repeat with -Dseed=" + seed);
    }
  }

  private void assertCausesExplainItems(String hint) {
    Map<Long, List<Hit>> causes = new HashMap<>();
    for (Hit cause : all(Entity.CAUSE))
      causes
          .computeIfAbsent(CauseFields.PROCESS_INSTANCE_KEY.of(cause), _ -> new ArrayList<>())
          .add(cause);
    Set<Long> instances = all(Entity.PROCESS_INSTANCE).stream().map(Hit::id).collect(toSet());
    for (var own : causes.entrySet())
      assertTrue(instances.contains(own.getKey()), () -> hint + ": no instance for " + own);
    assertEquals(instances, causes.keySet(), hint);
    for (List<Hit> own : causes.values())
      assertTrue(
          CauseType.areComplete(own.stream().map(CauseFields.TYPE::of).toList()), () -> hint + own);
    for (Hit element : all(Entity.ELEMENT_INSTANCE)) {
      List<Hit> own = causes.get(ElementInstanceFields.PROCESS_INSTANCE_KEY.of(element));
      Hit creator =
          own.stream()
              .filter(
                  each ->
                      Objects.requireNonNullElse(CauseFields.LAST_KEY.of(each), Long.MIN_VALUE)
                          >= element.id())
              .findFirst()
              .orElseThrow();
      assertEquals(
          ElementInstanceFields.START_DATE.of(element), CauseFields.TIMESTAMP.of(creator), hint);
      assertEquals(
          ElementInstanceFields.END_DATE.of(element),
          timeAt(own, ElementInstanceFields.END_NUMBER.of(element)),
          hint);
    }
    for (Hit former : all(Entity.VARIABLE_VALUE))
      assertEquals(
          VariableValueFields.REPLACED_DATE.of(former),
          timeAt(causes.get(VariableValueFields.PROCESS_INSTANCE_KEY.of(former)), former.id()),
          hint);
  }

  private static Long timeAt(List<Hit> causes, Long number) {
    return number == null
        ? null
        : CauseFields.TIMESTAMP.of(
            causes.stream().filter(each -> each.id() <= number).toList().getLast());
  }
}
