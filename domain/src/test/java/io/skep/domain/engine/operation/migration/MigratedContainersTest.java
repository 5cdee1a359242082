package io.skep.domain.engine.operation.migration;

import static io.skep.domain.engine.EngineFixture.json;
import static io.skep.domain.engine.operation.migration.MigrationFixture.next;
import static io.skep.domain.engine.operation.migration.MigrationFixture.old;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.AdHocDraft;
import io.skep.domain.engine.Each;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ActivateActivities;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.expression.StaticText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Multi-instance activities and ad-hoc sub-processes whose definition changes while they run.
class MigratedContainersTest {
  private static final AdHocDraft BY_HAND = new AdHocDraft(null, "", null, null, true, null);
  private static final AdHocDraft BY_WORKER = AdHocDraft.chosenBy(StaticText.string("choose"));

  private final MigrationFixture migration = new MigrationFixture();
  private final EngineFixture partition = migration.partition;

  @ParameterizedTest
  @CsvSource({
    "false, '', '[null,2,3]'",
    "true, '', '[null,2,3]'",
    "false, before, '[1,2,3]'",
    "true, before, '[1,2,3]'"
  })
  void shouldCollectIntoAListThatIsNewOrRenamed(boolean inSequence, String before, String results) {
    // given
    Each each = inSequence ? Each.times(3).inSequence() : Each.times(3);
    migration.begin(
        old().each(before.isEmpty() ? each : each.collecting("weight", before)).task("work"),
        next().each(each.collecting("weight", "weights")).task("work").task("after"));
    weigh(1);

    // when
    migration.migrate("work");
    weigh(2);
    weigh(3);

    // then
    String leaked = before.isEmpty() ? "\"weight\":1," : "";
    assertEquals(
        "{\"key\":\"k\",%s\"weights\":%s}".formatted(leaked, results),
        partition.variables(migration.instance));
  }

  private void weigh(int weight) {
    partition.complete(
        partition.activate("work", 1).getFirst(), "{\"weight\":%d}".formatted(weight));
  }

  @Test
  void shouldTakeASignalInALoopThatHasGainedAList() {
    // given
    migration.begin(
        listening(old().each(Each.times(1))),
        listening(next().each(Each.times(1).collecting("weight", "weights"))).task("after"));

    // when
    migration.migrate("each", "wait");
    partition.broadcast("go", "{\"weight\":4}");

    // then
    assertEquals("{\"key\":\"k\",\"weights\":[4]}", partition.variables(migration.instance));
  }

  private static ModelBuilder listening(ModelBuilder model) {
    return model.subProcess("each").start("s").waitFor("wait", Events.signal("go")).endSubProcess();
  }

  @ParameterizedTest
  @CsvSource({"'', '[2]'", "before, '[1,2]'"})
  void shouldCollectResultsOfAnAdHocSubProcessUnderTheNewName(String before, String results) {
    // given
    migration.begin(
        tools(old(), before.isEmpty() ? BY_HAND : BY_HAND.collecting("weight", before)),
        tools(next(), BY_HAND.collecting("weight", "weights")).task("after"));
    activate();
    activate();
    weigh(1);

    // when
    migration.migrate("tools", "work");
    weigh(2);

    // then
    String variables = partition.variables(migration.instance);
    assertTrue(variables.contains("\"weights\":" + results), variables);
  }

  @Test
  void shouldListTheActivitiesOfTheNewDefinition() {
    // given
    migration.begin(tools(old(), BY_HAND), tools(next(), BY_HAND));
    long whole = partition.element("tools").key();
    String listed = partition.variables(whole);
    partition.setLocalVariables(whole, "{\"adHocSubProcessElements\":[\"of before\"]}");

    // when
    migration.migrate("tools");

    // then
    assertEquals(listed, partition.variables(whole));
  }

  @ParameterizedTest
  @CsvSource({"3, ''", "4, choose"})
  void shouldAskAWorkerThatAnAdHocSubProcessHasGained(int logic, String jobs) {
    // given
    partition.follow(logic);
    migration.begin(tools(old(), BY_HAND), tools(next(), BY_WORKER));

    // when
    migration.migrate("tools");

    // then
    assertEquals(jobs, String.join("", migration.jobs()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldContinueIfTheTargetSubProcessHasNoWorker(boolean hasRun) {
    // given
    migration.begin(tools(old(), BY_WORKER), tools(next(), BY_HAND).task("after"));
    if (hasRun) run();

    // when
    migration.migrate("tools");
    if (!hasRun) run();

    // then
    assertEquals(List.of("after"), migration.jobs());
  }

  private void run() {
    activate();
    partition.work("work");
  }

  private static ModelBuilder tools(ModelBuilder model, AdHocDraft how) {
    return model.adHoc("tools", how).task("work").endSubProcess();
  }

  private void activate() {
    var work = new Activity("work", json("{}"));
    partition.process(
        new ActivateActivities(partition.element("tools").key(), List.of(work), false));
  }
}
