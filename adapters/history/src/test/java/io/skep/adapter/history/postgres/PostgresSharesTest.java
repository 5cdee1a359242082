package io.skep.adapter.history.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.adapter.history.search.RandomSearch;
import io.skep.adapter.history.search.SearchModel;
import io.skep.adapter.history.search.Searcher;
import io.skep.adapter.history.store.ArchiveBatch;
import io.skep.domain.Seeds;
import io.skep.domain.cluster.Routing;
import io.skep.domain.search.ArchiveShare;
import io.skep.domain.search.Hits;
import io.skep.domain.search.LocalResult;
import io.skep.domain.search.Reach;
import io.skep.domain.search.Search;
import io.skep.domain.search.SearchRounds;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.port.out.history.Cancellation;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// One statement reads the archived rows of three partitions, each on a broker of its own.
@EnabledIfSystemProperty(named = PostgresServer.PORT, matches = "\\d+")
@Timeout(value = 240, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PostgresSharesTest {
  private static final List<Integer> PARTITIONS = List.of(1, 2, 3);
  private static final int INSTANCES = 10;

  @TempDir private Path directory;
  private PostgresServer server;
  private final List<Broker> brokers = new ArrayList<>();
  private final SearchModel model = new SearchModel();

  /// The leader of a partition, with the ended instances in its files, oldest first.
  private static final class Broker {
    private final int partitionId;
    private final Archive archive;
    private final Deque<ArchiveBatch.Instance> ended = new ArrayDeque<>();
    private boolean isFirstArchived;

    Broker(int partitionId, Archive archive) {
      this.partitionId = partitionId;
      this.archive = archive;
    }

    /// Archives the oldest instance, or removes it from the files if it is archived.
    void step() throws SQLException {
      if (ended.isEmpty()) return;
      if (isFirstArchived) archive.forget(partitionId, ended.remove());
      else
        archive
            .move(partitionId, new ArchiveBatch(List.of(ended.peek()), List.of(), List.of()))
            .join();
      isFirstArchived = !isFirstArchived;
    }

    <T> LocalResult<T> locally(Entity entity, Archive.Question<T> question) throws SQLException {
      return archive.inFiles(
          files ->
              new LocalResult<>(
                  question.ask(files), archive.postgres.share(partitionId, files, entity, true)));
    }

    ArchiveShare share() throws SQLException {
      return locally(Entity.VARIABLE, Searcher::removals).rest();
    }

    /// As the first search after a start does.
    void compareKeys() throws SQLException {
      archive.search(partitionId, Archive.all(Entity.VARIABLE), Cancellation.NEVER);
    }
  }

  @BeforeEach
  void open() throws Exception {
    server = new PostgresServer();
    for (int id : PARTITIONS) {
      var broker =
          new Broker(id, new Archive(directory.resolve(id + ".db"), server.settings(null)));
      brokers.add(broker);
      // Keys fall while ends rise, and two instances end in each millisecond.
      for (int i = 0; i < INSTANCES; i++) {
        long key = Routing.key(id, 1_000 - 10 * i);
        broker.ended.add(broker.archive.instance(key, 1 + i % 3, 3 + id + i / 2, "" + i % 4));
      }
      broker.archive.instance(Routing.key(id, 10), 1, 0, "0");
      broker.archive.execute("UPDATE progress SET position = 100 WHERE id = 2");
      Search all = Archive.all(Entity.VARIABLE);
      model.add(Entity.VARIABLE, broker.archive.inFiles(files -> files.search(all)).hits());
    }
  }

  @AfterEach
  void close() throws Exception {
    for (Broker broker : brokers) broker.archive.close();
    server.close();
  }

  @FunctionalInterface
  private interface Meanwhile {
    void happen() throws SQLException;
  }

  /// Searches as a gateway does.
  private Hits search(Search search, Meanwhile meanwhile) throws SQLException {
    var rounds = new SearchRounds(search, PARTITIONS, true, Integer.MAX_VALUE);
    for (var asks = rounds.next(); !asks.isEmpty(); asks = rounds.next()) {
      for (SearchRounds.Ask ask : asks) {
        meanwhile.happen();
        Broker broker = brokers.get(ask.partitionId() - 1);
        rounds.accept(
            ask,
            ask.reach() instanceof Reach.Archive all
                ? LocalResult.whole(
                    broker.archive.postgres.search(all, ask.search(), Cancellation.NEVER).join())
                : broker.locally(search.entity(), files -> files.search(ask.search())));
      }
    }
    return rounds.result();
  }

  @Test
  void shouldSendOneStatementAndOneCountForAllPartitions() throws Exception {
    // given
    for (Broker broker : brokers) {
      assertNull(broker.share());
      broker.compareKeys();
      for (int i = 0; i < 9; i++) broker.step();
    }
    Search all = Archive.all(Entity.VARIABLE);
    var tally = new Tally(Entity.VARIABLE, Condition.ALWAYS, List.of(VariableFields.NAME), null);
    int before = server.queries();

    // when
    Hits found = search(all, () -> {});

    // then
    assertEquals(model.search(all), found);
    assertEquals(before + 2, server.queries());

    // and when
    var shares = new ArrayList<ArchiveShare>();
    for (Broker broker : brokers) shares.add(broker.share());
    PostgresHistory any = brokers.getFirst().archive.postgres;
    var groups = any.count(new Reach.Archive(shares, true), tally, Cancellation.NEVER).join();

    // then the fifth instance of each partition is left to its files
    assertEquals(List.of(new Tally.Group(List.of("v"), 3 * 4)), groups);
    assertEquals(before + 3, server.queries());
  }

  @Test
  void shouldFindWhatTheFilesHadWhileInstancesMoveBetweenRequests() {
    Seeds.of(1, this::searchWhileMoving);
  }

  private void searchWhileMoving(SplittableRandom random) throws SQLException {
    // given
    var draw = new RandomSearch(random, true);
    List<Hit> all = model.all(Entity.VARIABLE);
    assertEquals(3 * (INSTANCES + 1), all.size());
    for (Broker broker : brokers) {
      for (int i = random.nextInt(4); i > 0; i--) broker.step();
      broker.compareKeys();
    }

    while (brokers.stream().anyMatch(broker -> !broker.ended.isEmpty())) {
      Search search = draw.search(Entity.VARIABLE, all).with(Condition.ALWAYS);

      // when
      Hits found = search(search, () -> draw.oneOf(brokers).step());

      // then
      assertEquals(model.search(search), found, search::toString);
    }
  }

  @Test
  void shouldLeaveOutARunningInstanceThatEndsWhileTheClockIsPinned() throws Exception {
    // given
    Broker first = brokers.getFirst();
    first.ended.add(first.archive.instance(Routing.key(1, 20), 1, 100, "0"));
    first.compareKeys();
    while (!first.ended.isEmpty()) first.step();
    var reach = new Reach.Archive(List.of(first.share()), true);

    // when
    first.archive.move(first.archive.instance(Routing.key(1, 10), 1, 100, "0"));

    // then
    Search all = Archive.all(Entity.VARIABLE);
    assertEquals(
        INSTANCES + 1,
        first.archive.postgres.search(reach, all, Cancellation.NEVER).join().total());
  }

  @Test
  void shouldCompareKeysWhileManyInstancesInTheFilesAreOlderThanTheArchive() throws Exception {
    // given
    Broker first = brokers.getFirst();
    first.compareKeys();
    for (int i = 0; i < 2; i++) first.step();
    assertNotNull(first.share());

    // when
    first.archive.execute(
        ("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i <= %d)"
                + " INSERT INTO process_instance(id, startDate, endDate, state) SELECT i, 1, 1, 1 FROM n")
            .formatted(Overlap.MOST_LISTED));

    // then
    assertNull(first.share());
    assertEquals(List.of(Routing.key(1, 1_000)), first.archive.found(Entity.PROCESS_INSTANCE));
  }
}
