package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.engine.Engine;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.EngineSurvey;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.operation.batch.BatchCommand;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchStatus;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A history that was rebuilt from the state shows only the dates that the state knows.
@Timeout(60)
@Tag("slow")
class RebuiltDatesTest {
  @TempDir private Path directory;
  private HistoryFixture fixture;
  private EngineFixture engine;

  @BeforeEach
  void open() {
    fixture = new HistoryFixture(new HistorySettings(true, directory, Duration.ofHours(1), 1_000));
    engine = fixture.engine;
    engine.onStep(_ -> {});
    engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private void survey() {
    engine.pass(Duration.ofDays(1));
    engine.cancel(4711);
    engine.restart();
    fixture.history().startAfter(1, fixture.position(), new EngineSurvey(engine.engine())::next);
    fixture.all(Entity.JOB);
    engine.onStep(step -> fixture.tell(step, fixture.position()));
  }

  @Test
  void shouldKnowStartTagsAndBusinessId() {
    // given
    var details = new InstanceDetails(List.of("vip"), "order-1", List.of());
    engine.process(EngineFixture.createCommand("order", "{}").with(List.of(), details));

    // when
    survey();

    // then
    Map<String, Object> instance = fixture.all(Entity.PROCESS_INSTANCE).getFirst();
    assertEquals(EngineFixture.START_MS, instance.get("startDate"));
    assertEquals(List.of("vip"), instance.get("tags"));
    assertEquals("order-1", instance.get("businessId"));
    assertNull(fixture.all(Entity.JOB).getFirst().get("creationTime"));
  }

  @Test
  void shouldKnowHowFarASuspendedBatchIs() {
    // given
    var items = new ArrayList<BatchItem>();
    for (int i = 0; i < 70; i++) {
      long key = engine.create("order");
      items.add(new BatchItem(key, key));
    }
    var work = BatchWork.of(BatchType.CANCEL_PROCESS_INSTANCE);
    engine.process(new BatchCommand.CreateBatch(1, 7, work, items));
    engine.process(new BatchCommand.ContinueBatches());
    engine.process(new BatchCommand.ChangeBatch(1, 7, BatchStatus.SUSPENDED));

    // when
    survey();

    // then
    Map<String, Object> batch = fixture.all(Entity.BATCH_OPERATION).getFirst();
    assertEquals("SUSPENDED", batch.get("state"));
    assertEquals(EngineFixture.START_MS, batch.get("startDate"));
    assertEquals(70L, batch.get("operationsTotalCount"));
    assertEquals(64L, batch.get("operationsCompletedCount"));
    assertEquals(
        Map.of("COMPLETED", 64L, "ACTIVE", 6L),
        fixture.all(Entity.BATCH_OPERATION_ITEM).stream()
            .collect(Collectors.groupingBy(item -> item.get("state"), Collectors.counting())));
  }

  @Test
  void shouldKnowThatATaskWaitsForItsCreatingListener() {
    // given
    engine.deploy(
        ModelBuilder.process("review")
            .start("start")
            .userTask("read", new Assignment(null, null, null, null, null, null, null))
            .heardBy(JobKind.CREATING_LISTENER, "creating"));
    engine.create("review");

    // when
    survey();

    // then
    Map<String, Object> task = fixture.all(Entity.USER_TASK).getFirst();
    assertEquals("CREATING", task.get("state"));
    assertEquals(EngineFixture.START_MS, task.get("creationDate"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldSortPageAndRemoveInstancesWhoseStartIsNotKnown(boolean isDescending) {
    // given
    var keys = new ArrayList<Long>();
    engine.follow(3);
    for (int i = 0; i < 3; i++) keys.add(engine.create("order"));
    engine.follow(Engine.LOGIC_VERSION);
    for (int i = 0; i < 2; i++) keys.add(engine.create("order"));
    survey();
    List<Order> orders = List.of(new Order(ProcessInstanceFields.START_DATE, isDescending));

    // when
    var starts = new ArrayList<Long>();
    for (Cursor after = null; ; ) {
      var page = new Page(2, 0, after, null);
      List<Hit> hits =
          fixture
              .search(new Search(Entity.PROCESS_INSTANCE, Condition.ALWAYS, orders, page, false))
              .hits();
      if (hits.isEmpty()) break;
      for (Hit hit : hits) starts.add(ProcessInstanceFields.START_DATE.of(hit));
      after = Cursor.of(hits.getLast(), orders);
    }
    keys.forEach(engine::cancel);
    engine.pass(Duration.ofHours(2));
    fixture.expire();

    // then
    List<Long> rising =
        Arrays.asList(null, null, null, EngineFixture.START_MS, EngineFixture.START_MS);
    assertEquals(isDescending ? rising.reversed() : rising, starts);
    assertEquals(List.of(), fixture.all(Entity.PROCESS_INSTANCE));
  }
}
