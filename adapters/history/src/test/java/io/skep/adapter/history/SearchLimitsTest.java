package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import io.skep.harness.Await;
import io.skep.port.out.Reply;
import io.skep.port.out.history.Cancellation;
import io.skep.port.out.history.HistoryException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// No search holds up others for longer than its client waits, or fills the heap.
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class SearchLimitsTest {
  /// More than there are threads.
  private static final int SCANS = 10;

  @TempDir private Path directory;
  private HistoryFixture fixture;
  private long instance;

  @BeforeEach
  void open() {
    fixture = new HistoryFixture(directory);
    fixture.engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
    for (int i = 0; i < 9; i++)
      instance =
          fixture.engine.create("order", "{\"text\":\"%s%d\"}".formatted("a".repeat(1_000_000), i));
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  /// Each would take many minutes: for many patterns, and for one long pattern.
  static Stream<Condition> endless() {
    return Stream.of(
        new Condition.Any(
            IntStream.range(0, 2_000).mapToObj(i -> like("*" + "a".repeat(20) + "b" + i)).toList()),
        like("*" + "a".repeat(500_000) + "b*"));
  }

  private static Condition like(String pattern) {
    return VariableFields.VALUE.compare(Operator.LIKE, pattern);
  }

  private CompletableFuture<Hits> begin(Condition condition, Cancellation cancellation) {
    var search = new Search(Entity.VARIABLE, condition, List.of(), Page.first(1), false);
    return fixture
        .history()
        .search(1, fixture.position(), search, cancellation)
        .toCompletableFuture();
  }

  private static Reply.Reason refusal(CompletableFuture<?> answer) {
    var thrown = assertThrows(CompletionException.class, answer::join);
    return assertInstanceOf(HistoryException.class, thrown.getCause()).reason();
  }

  private static boolean isScanning() {
    return Thread.getAllStackTraces().values().stream()
        .flatMap(Arrays::stream)
        .anyMatch(frame -> frame.getMethodName().equals("holdsForOne"));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("endless")
  void shouldFindByKeyBesideScansAndEndThemWhenTheyAreCancelled(Condition endless)
      throws Exception {
    // given
    assertEquals(9, begin(Condition.ALWAYS, Cancellation.NEVER).join().total());
    var client = new Cancellation();
    var scans = new ArrayList<CompletableFuture<Hits>>();
    for (int i = 0; i < SCANS; i++) scans.add(begin(endless, client));
    Await.within(Duration.ofMinutes(2)).every(10).until("a scan", () -> isScanning());
    assertEquals(1, fixture.search(Search.one(Entity.PROCESS_INSTANCE, instance)).total());
    Condition its = VariableFields.PROCESS_INSTANCE_KEY.equalTo(instance);
    assertEquals(1, begin(its, Cancellation.NEVER).join().total());
    assertFalse(scans.stream().anyMatch(CompletableFuture::isDone));

    // when
    client.cancel();

    // then
    for (var scan : scans) assertEquals(Reply.Reason.TIMEOUT, refusal(scan));
    assertEquals(9, begin(like("\"a*"), Cancellation.NEVER).join().total());
  }

  @Test
  void shouldEndAPageBeforeItGrowsTooLarge() {
    Hits page =
        fixture.search(
            new Search(Entity.VARIABLE, Condition.ALWAYS, List.of(), Page.first(9), true));

    assertEquals(1, page.hits().size());
    assertTrue(page.isCut());
  }

  @Test
  void shouldRefuseGroupsThatTakeTooMuchMemory() {
    var tally = new Tally(Entity.VARIABLE, Condition.ALWAYS, List.of(VariableFields.VALUE), null);

    var groups = fixture.history().count(1, fixture.position(), tally).toCompletableFuture();

    assertEquals(Reply.Reason.ANSWER_TOO_LARGE, refusal(groups));
  }

  @Test
  void shouldSortByAFieldOnceHoweverOftenItIsNamed() {
    List<Order> orders = Collections.nCopies(3_000, new Order(VariableFields.NAME, true));

    Hits page =
        fixture.search(new Search(Entity.VARIABLE, Condition.ALWAYS, orders, Page.first(9), false));

    assertEquals(9, page.hits().size());
  }
}
