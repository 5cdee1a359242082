package io.skep.adapter.history;

import static io.skep.adapter.history.SegmentedFixture.all;
import static io.skep.adapter.history.SegmentedFixture.await;
import static io.skep.adapter.history.SegmentedFixture.search;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.search.RandomSearch;
import io.skep.adapter.history.store.Table;
import io.skep.domain.Seeds;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.admin.erasure.ErasureCommand;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.AuditLogFields;
import io.skep.domain.view.CauseFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.Use;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A history with blocks and segments gives the same results as one that has only runs, at any
/// moment, also while an upgrade converts it.
@Timeout(600)
@Tag("slow")
class SegmentedSearchTest {
  private static final List<Entity> SEARCHED =
      Stream.of(Entity.values())
          .filter(
              entity -> Table.of(entity).isOfFamilies() || entity == Entity.BATCH_OPERATION_ITEM)
          .toList();

  @TempDir private Path directory;

  /// @param upgradeRound the first round in which the cluster packs
  @ParameterizedTest
  @ValueSource(ints = {0, 2, 5})
  void shouldAnswerLikeASingleFile(int upgradeRound) {
    Seeds.of(
        Integer.getInteger("seeds", 1),
        random -> {
          Path folder = Files.createTempDirectory(directory, "run");
          try (var fixture =
              new SegmentedFixture(
                  folder,
                  Duration.ofSeconds(100 + random.nextInt(400)),
                  25 + random.nextInt(30),
                  upgradeRound == 0)) {
            new Run(fixture, random).run(upgradeRound);
          }
        });
  }

  private static final class Run {
    private final SegmentedFixture fixture;
    private final EngineFixture engine;
    private final SplittableRandom random;
    private final RandomSearch draw;
    private final List<Long> keys = new ArrayList<>();

    Run(SegmentedFixture fixture, SplittableRandom random) {
      this.fixture = fixture;
      this.engine = fixture.engine;
      this.random = random;
      draw = new RandomSearch(random, true);
    }

    void run(int upgradeRound) {
      keys.add(fixture.complete("first"));
      for (int round = 0; round < 5; round++) {
        if (round == upgradeRound) fixture.upgrade();
        for (int i = 0; i < 40; i++) {
          work();
          if (round >= upgradeRound && random.nextInt(12) == 0) fixture.pack();
        }
        fixture.closeSegment();
        // Changes and searches meet the segment at any step of its closing.
        for (int i = 0; i < 6; i++) {
          disturb();
          for (int each = 0; each < 6; each++) compare();
          assertTrue(fixture.history().secure(1, fixture.position()));
        }
        if (random.nextBoolean()) fixture.settle();
      }
      fixture.settle();
      for (int i = 0; i < 100; i++) compare();
      fixture.assertSameItems(fixture.history());
      assertEquals(List.of(), List.copyOf(fixture.segmented.failures));
    }

    private void work() {
      String variables = "{\"a\":%d}".formatted(random.nextInt(3));
      switch (random.nextInt(10)) {
        case 0, 1 -> keys.add(engine.create("order", variables));
        case 2 -> keys.add(engine.create("root", variables));
        case 3 -> keys.add(fixture.review("id" + keys.size()));
        case 4, 5 ->
            engine
                .activate(random.nextInt(3) == 0 ? "ship" : "pay", 4)
                .forEach(job -> engine.complete(job, variables));
        case 6 -> engine.activate("pay", 1).forEach(job -> engine.fail(job, random.nextInt(2), 0));
        case 7 -> engine.pass(Duration.ofSeconds(random.nextInt(20)));
        default ->
            fixture.inBatch(
                BatchType.CANCEL_PROCESS_INSTANCE,
                keys.get(keys.size() - 1 - random.nextInt(Math.min(8, keys.size()))));
      }
    }

    private void disturb() {
      switch (random.nextInt(9)) {
        case 0, 1 -> deleteOne(Entity.PROCESS_INSTANCE, BatchType.DELETE_PROCESS_INSTANCE);
        case 2 -> deleteOne(Entity.DECISION_INSTANCE, BatchType.DELETE_DECISION_INSTANCE);
        case 3, 4, 5 -> fixture.expire();
        case 6 -> fixture.restart();
        case 7 -> engine.process(new ErasureCommand.ScrubFiles());
        default -> work();
      }
    }

    private List<Hit> items(Entity entity) {
      return search(fixture.single, fixture.position(), all(entity)).hits();
    }

    /// Like the gateway, it deletes no running instance. The engine does not check that, and what
    /// the history then keeps of later events depends on where its transactions end.
    private void deleteOne(Entity entity, BatchType type) {
      List<Hit> items =
          items(entity).stream()
              .filter(item -> entity != Entity.PROCESS_INSTANCE || !engine.isRunning(item.id()))
              .toList();
      if (!items.isEmpty()) fixture.inBatch(type, draw.oneOf(items).id());
    }

    private void compare() {
      Entity entity = random.nextInt(20) == 0 ? Entity.AUDIT_LOG : draw.oneOf(SEARCHED);
      if (random.nextBoolean())
        entity = draw.oneOf(List.of(Entity.PROCESS_INSTANCE, Entity.JOB, Entity.ELEMENT_INSTANCE));
      List<Hit> items = items(entity);
      long position = fixture.position();
      Search search = draw.search(entity, items);
      if (random.nextInt(4) > 0) search = search.with(condition(entity, items));
      assertEquals(
          search(fixture.single, position, search),
          search(fixture.history(), position, search),
          search::toString);

      // No statistic groups these, and their roots are added to hits only.
      if (entity == Entity.BATCH_OPERATION_ITEM) return;
      Tally tally = draw.tally(entity).with(search.condition());
      if (random.nextBoolean()
          && entity.fields().stream().anyMatch(field -> field.name().equals("state")))
        tally =
            new Tally(
                entity,
                random.nextBoolean() ? Condition.ALWAYS : search.condition(),
                List.of(entity.field("state")),
                null);
      if (tally.by().contains(CauseFields.LOGIC_VERSION)
          || CauseFields.LOGIC_VERSION.equals(tally.distinct())) return;
      assertEquals(
          new HashSet<>(await(fixture.single.count(1, position, tally))),
          new HashSet<>(await(fixture.history().count(1, position, tally))),
          tally::toString);
    }

    /// Unlike those of [RandomSearch], it has values that the items have.
    private Condition condition(Entity entity, List<Hit> items) {
      if (random.nextInt(4) == 0) {
        Condition.Related related = relation(entity);
        return random.nextBoolean() ? related : new Condition.Unrelated(related);
      }
      var parts = List.of(comparison(entity, items), comparison(entity, items));
      return switch (random.nextInt(4)) {
        case 0 -> new Condition.All(parts);
        case 1 -> new Condition.Any(parts);
        default -> parts.getFirst();
      };
    }

    private Condition.Related relation(Entity entity) {
      if (entity == Entity.AUDIT_LOG)
        return new Condition.Related(
            Entity.TASK,
            Entity.TASK.key(),
            AuditLogFields.USER_TASK_KEY,
            comparison(Entity.TASK, items(Entity.TASK)));
      Entity other =
          draw.oneOf(
              List.of(
                  Entity.PROCESS_INSTANCE,
                  Entity.VARIABLE,
                  Entity.INCIDENT,
                  Entity.BATCH_OPERATION_ITEM));
      Condition condition =
          other == Entity.VARIABLE
              ? Condition.all(
                  VariableFields.NAME.equalTo("a"),
                  VariableFields.VALUE.equalTo("" + random.nextInt(4)))
              : comparison(other, items(other));
      return new Condition.Related(
          other, other.processInstanceField(), entity.processInstanceField(), condition);
    }

    private Condition comparison(Entity entity, List<Hit> items) {
      Field field =
          draw.oneOf(entity.fields().stream().filter(each -> each.is(Use.FILTER)).toList());
      Object value = items.isEmpty() ? null : draw.oneOf(items).value(field);
      Operator operator =
          random.nextBoolean() ? Operator.EQUAL : draw.oneOf(List.of(Operator.values()));
      if (operator == Operator.LIKE && value instanceof String text && text.length() > 1)
        return Condition.compare(
            field, operator, "?" + text.substring(1, 1 + random.nextInt(text.length())) + "*");
      if (operator.ignoresCase() && value instanceof String text)
        return Condition.compare(field, operator, text.toUpperCase(Locale.ROOT));
      if (value == null
          || operator.ignoresCase()
          || value instanceof List
          || operator == Operator.EXISTS
          || operator == Operator.LIKE)
        return Condition.compare(field, Operator.EXISTS, random.nextBoolean());
      return Condition.compare(field, operator, value);
    }
  }

  @Test
  void shouldEndAPageOfLargeValuesWhereASingleFileDoes() {
    try (var fixture = new SegmentedFixture(directory)) {
      // given
      for (int i = 0; i < 5; i++) {
        fixture.complete("x".repeat(400_000));
        if (i % 2 == 1) fixture.closeSegment();
      }
      assertEquals(2, fixture.settle().size());

      for (Page page :
          List.of(
              Page.first(3),
              Page.first(4),
              new Page(9, 1, null, null),
              new Page(9, 3, null, null),
              new Page(9, 6, null, null))) {
        // when
        var search = new Search(Entity.VARIABLE, Condition.ALWAYS, List.of(), page, true);
        Hits expected = search(fixture.single, fixture.position(), search);

        // then
        assertTrue(expected.equals(fixture.segmented.search(search)), page::toString);
      }
    }
  }
}
