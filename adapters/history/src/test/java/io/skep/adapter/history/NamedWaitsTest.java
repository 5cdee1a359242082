package io.skep.adapter.history;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.engine.AdHocDraft;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.RandomTraffic;
import io.skep.domain.engine.Standstill;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ActivateActivities;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.view.Entity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every wait of an instance shows as a wait state or an incident.
class NamedWaitsTest {
  @TempDir Path directory;

  @Test
  @Tag("slow")
  void shouldNameWhatDrawnProcessesWaitFor() {
    Seeds.of(
        Integer.getInteger("seeds", 12),
        random -> {
          try (var fixture = new HistoryFixture(Files.createTempDirectory(directory, "seed"))) {
            var traffic = new RandomTraffic(random, fixture::follow);
            for (int step = 1; step <= 60; step++) {
              traffic.step();
              if (step % 15 == 0) assertNamed(fixture);
            }
          }
        });
  }

  private static void assertNamed(HistoryFixture fixture) {
    List<Map<String, Object>> waits = fixture.all(Entity.WAIT_STATE);
    Set<Object> incidents =
        fixture.all(Entity.INCIDENT).stream()
            .filter(each -> each.get("state").equals("ACTIVE"))
            .map(each -> each.get("elementInstanceKey"))
            .collect(toSet());
    var state = fixture.engine.state();
    for (var entry : Standstill.reasons(state).entrySet()) {
      Set<Object> types =
          waits.stream()
              .filter(each -> each.get("elementInstanceKey").equals(entry.getKey()))
              .map(each -> each.get("waitStateType"))
              .collect(toSet());
      boolean isNamed =
          switch (entry.getValue()) {
            case INCIDENT -> incidents.contains(entry.getKey());
            case JOB, USER_TASK, AD_HOC_ACTIVATION -> types.contains(entry.getValue().name());
            case EVENT -> !types.isEmpty();
            case JOIN, HELD -> true;
          };
      String id = state.elements().get(entry.getKey()).element().id();
      assertTrue(isNamed, () -> "%s waits for %s, not %s".formatted(id, entry.getValue(), types));
    }
    for (var wait : waits)
      assertTrue(
          state.elements().get((Long) wait.get("elementInstanceKey")) != null,
          () -> "what has ended waits: " + wait);
  }

  @Test
  void shouldNameAnAdHocSubProcessWhileNothingIsActiveInIt() {
    try (var fixture = new HistoryFixture(directory)) {
      // given
      EngineFixture engine = fixture.engine;
      var unchosen = new AdHocDraft(null, "", null, null, true, null);
      engine.deploy(
          ModelBuilder.process("case").start("start").adHoc("any", unchosen).task("work"));

      // when
      engine.create("case");

      // then
      assertEquals(List.of("AD_HOC_ACTIVATION"), types(fixture));

      // when
      var work = new Activity("work", EngineFixture.json("{}"));
      engine.process(new ActivateActivities(engine.element("any").key(), List.of(work), false));

      // then
      assertEquals(List.of("JOB"), types(fixture));
      engine.work("work");
      assertEquals(List.of(), types(fixture));
    }
  }

  @Test
  void shouldNameAnInstanceWhileItWaitsForBufferedMessages() {
    try (var fixture = new HistoryFixture(directory)) {
      // given
      var partitions = new Partitions(2);
      fixture.follow(partitions.get(1));
      partitions.deploy(
          ModelBuilder.process("order")
              .start("start")
              .task("ship")
              .interruptedBy("withdrawn", Events.message("withdrawn", "id")));

      // when
      fixture.engine.create("order", "{\"id\":\"%s\"}".formatted(partitions.correlationKeyOf(2)));

      // then
      assertEquals(Set.of("BUFFERED_MESSAGES", "JOB"), Set.copyOf(types(fixture)));
      partitions.settle();
      assertEquals(List.of("JOB"), types(fixture));
    }
  }

  private static List<Object> types(HistoryFixture fixture) {
    return fixture.all(Entity.WAIT_STATE).stream().map(each -> each.get("waitStateType")).toList();
  }
}
