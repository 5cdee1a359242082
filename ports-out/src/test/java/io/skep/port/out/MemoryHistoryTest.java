package io.skep.port.out;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.search.Cursor;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.ProcessInstanceState;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MemoryHistoryTest {
  private static final Entity JOB = Entity.JOB;
  private static final List<Order> BY_TYPE = List.of(new Order(JOB.field("type"), true));

  private final MemoryHistory history =
      new MemoryHistory()
          .put(1, JOB, 1, Map.of("jobKey", 1L, "type", "pay", "processInstanceKey", 7L))
          .put(1, JOB, 2, Map.of("jobKey", 2L, "type", "ship", "worker", "w"))
          .put(1, JOB, 3, Map.of("jobKey", 3L, "type", "pay"))
          .put(1, Entity.PROCESS_INSTANCE, 7, Map.of("processInstanceKey", 7L, "state", "ACTIVE"))
          .put(2, JOB, 4, Map.of("jobKey", 4L, "type", "pay"));

  private Hits search(Condition condition, Page page) {
    return history
        .search(1, 0, new Search(JOB, condition, BY_TYPE, page, false))
        .toCompletableFuture()
        .join();
  }

  private List<Long> ids(Condition condition) {
    return search(condition, Page.first(10)).hits().stream().map(Hit::id).toList();
  }

  @Test
  void shouldFindItemsThatMatchTheCondition() {
    assertEquals(List.of(2L, 1L, 3L), ids(Condition.ALWAYS));
    assertEquals(List.of(1L, 3L), ids(JobFields.TYPE.equalTo("pay")));
    assertEquals(
        List.of(1L, 3L), ids(Condition.compare(JOB.field("worker"), Operator.NOT_EQUAL, "w")));
    assertEquals(List.of(2L), ids(Condition.compare(JOB.field("worker"), Operator.EXISTS, true)));
  }

  @Test
  void shouldFindItemsByARelatedEntity() {
    // given
    var active =
        new Condition.Related(
            Entity.PROCESS_INSTANCE,
            Entity.PROCESS_INSTANCE.field("processInstanceKey"),
            JOB.field("processInstanceKey"),
            ProcessInstanceFields.STATE.equalTo(ProcessInstanceState.ACTIVE));

    // then
    assertEquals(List.of(1L), ids(active));
  }

  @Test
  void shouldPageAfterAndBeforeACursor() {
    // given
    Hits all = search(Condition.ALWAYS, Page.first(10));
    Cursor middle = Cursor.of(all.hits().get(1), BY_TYPE);

    // when
    Hits after = search(Condition.ALWAYS, new Page(10, 0, middle, null));
    Hits before = search(Condition.ALWAYS, new Page(10, 0, null, middle));

    // then
    assertEquals(all.hits().subList(2, 3), after.hits());
    assertEquals(all.hits().subList(0, 1), before.hits());
    assertEquals(3, after.total());
  }

  @Test
  void shouldCountInGroups() {
    // given
    var tally = new Tally(JOB, Condition.ALWAYS, List.of(JOB.field("type")), null);

    // then
    assertEquals(
        List.of(new Tally.Group(List.of("pay"), 2), new Tally.Group(List.of("ship"), 1)),
        history.count(1, 0, tally).toCompletableFuture().join());
  }

  @Test
  void shouldWaitUntilThePositionIsIndexed() {
    // given
    history.indexedUpTo(5);

    // when
    var found = history.search(1, 6, Search.one(JOB, 2L)).toCompletableFuture();

    // then
    assertFalse(found.isDone());
    history.indexedUpTo(6);
    assertTrue(found.isDone());
    assertEquals(1, found.join().total());
  }
}
