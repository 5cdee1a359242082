package io.skep.adapter.history;

import static io.skep.adapter.history.SegmentedFixture.await;
import static io.skep.adapter.history.SegmentedFixture.search;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.pack.Blocks;
import io.skep.adapter.history.store.segment.Segments;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.engine.admin.history.HistoryCommand;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A live file can have any number of blocks: with PostgreSQL, and while segments are converted.
@Timeout(120)
class ManyBlocksTest {
  private static final int INSTANCES = 300;
  private static final long WINDOW = 1 << 14;

  @TempDir private Path directory;
  private final EngineFixture engine = new EngineFixture();
  private LocalHistory rows;
  private LocalHistory packed;
  private long position = WINDOW - 1;

  private HistorySettings settings(String name) {
    return new HistorySettings(true, directory.resolve(name), Duration.ofDays(1), 20);
  }

  /// Each turn has a window of its own, so each instance gets a block.
  @BeforeEach
  void open() {
    rows = HistoryFixture.open(settings("rows"));
    packed = HistoryFixture.open(settings("packed"));
    engine.onStep(
        step -> {
          position += WINDOW;
          long nowMs = engine.nowMs();
          rows.accept(1, position, nowMs, SegmentedFixture.ROWS_LOGIC, step.events(), List.of());
          packed.accept(1, position, nowMs, step.logicVersion(), step.events(), List.of());
        });
    engine.deploy(ModelBuilder.process("brief").start("start").end("end"));
    for (int i = 0; i <= INSTANCES; i++) {
      engine.create("brief");
      engine.pass(Duration.ofSeconds(1));
    }
  }

  @AfterEach
  void close() {
    rows.stop();
    packed.stop();
  }

  private void assertSamePages() {
    for (boolean isDescending : List.of(false, true)) {
      var orders = List.of(new Order(ProcessInstanceFields.START_DATE, isDescending));
      for (int limit : List.of(5, 1_000)) {
        var search =
            new Search(Entity.PROCESS_INSTANCE, Condition.ALWAYS, orders, Page.first(limit), true);
        assertEquals(search(rows, position, search), search(packed, position, search));
      }
    }
  }

  @Test
  void shouldSearchAndExpireThemWithoutHoldingAllInMemory() throws Exception {
    // when, then
    assertSamePages();
    assertTrue(packed.secure(1, position));
    var sizes = new ArrayList<Integer>();
    Database database = packed.database(1);
    try (Connection connection = database.openAlone()) {
      new Blocks(new Segments(connection, database.segments()), List.of())
          .read(null, Blocks.Selection.ALL, blocks -> sizes.add(blocks.size()));
    }
    assertEquals(INSTANCES, sizes.stream().mapToInt(Integer::intValue).sum());
    assertTrue(sizes.size() > 1, sizes::toString);

    // and when
    Expiry due = await(new LocalRetention(settings("packed"), packed).due(1, 0, 0)).expiry();
    assertEquals(await(new LocalRetention(settings("rows"), rows).due(1, 0, 0)).expiry(), due);
    engine.process(new HistoryCommand.ExpireHistory(due));

    // then
    assertSamePages();
    assertEquals(
        20, search(packed, position, SegmentedFixture.all(Entity.PROCESS_INSTANCE)).total());
  }
}
