package io.skep.adapter.history.postgres;

import io.skep.adapter.history.search.Searcher;
import io.skep.adapter.history.store.ArchiveBatch;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.Removal;
import io.skep.adapter.history.store.rows.EarlierRelease;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.harness.Await;
import io.skep.port.in.query.HistoryMoves.MoveReport;
import io.skep.port.out.SystemTime;
import io.skep.port.out.history.Cancellation;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/// A test fixture of a broker's archive in PostgreSQL, with local files whose rows the test writes
/// itself.
final class Archive implements AutoCloseable {

  final PostgresHistory postgres;
  private final Database database;
  private final Connection files;

  Archive(Path file, PostgresSettings settings) throws SQLException, IOException {
    database = new Database(file);
    files = database.openForWriting();
    EarlierRelease.createTables(files);
    postgres = new PostgresHistory(settings, new SystemTime());
  }

  /// Waits until something holds.
  static void await(Callable<Boolean> state) throws Exception {
    Await.within(Duration.ofMinutes(4)).until("the condition", state);
  }

  /// Writes an instance with one variable into the files.
  ///
  /// @param startMs 0 if it is unknown
  /// @param endMs 0 if it runs
  ArchiveBatch.Instance instance(long key, long startMs, long endMs, String value)
      throws SQLException {
    execute(
        "INSERT OR REPLACE INTO process_instance(id, startDate, endDate, state) VALUES(%d, nullif(%d, 0), nullif(%d, 0), 1)"
            .formatted(key, startMs, endMs));
    execute(
        "INSERT OR REPLACE INTO variable(id, processInstanceKey, name, value) VALUES(%d, %d, 'v', '%s')"
            .formatted(key + 1, key, value));
    return new ArchiveBatch.Instance(key, startMs, endMs);
  }

  void execute(String sql) throws SQLException {
    try (Statement statement = files.createStatement()) {
      statement.execute(sql);
    }
  }

  /// Reports the first turn, after which the tables are converted.
  void startSharing() {
    postgres.follow(1, List.of());
  }

  void open() {
    postgres.open(1, this::read);
  }

  CompletableFuture<Move.Outcome> move(int partitionId, ArchiveBatch leaving, Removal... removals) {
    return postgres.move(
        partitionId,
        new Move(leaving, ArchiveBatch.NONE, List.of(removals), List.of()),
        this::read);
  }

  /// Moves instances of the first partition, and removes them from the files.
  void move(ArchiveBatch.Instance... instances) throws SQLException {
    move(1, new ArchiveBatch(List.of(instances), List.of(), List.of())).join();
    for (ArchiveBatch.Instance each : instances) forget(1, each);
  }

  /// Removes an instance from the files, as an expiry in the log does.
  void forget(int partitionId, ArchiveBatch.Instance instance) throws SQLException {
    long key = instance.key();
    var cut = new Expiry.Cut(instance.endMs(), List.of(key));
    var expiry = new Expiry(cut, Expiry.Cut.NONE, Expiry.Cut.NONE, true, 0, List.of());
    postgres.leave(partitionId, expiry);
    execute("DELETE FROM process_instance WHERE id = " + key);
    execute("DELETE FROM variable WHERE processInstanceKey = " + key);
  }

  void delete(Removal.Kind kind, long what) {
    move(1, new ArchiveBatch(List.of(), List.of(), List.of()), new Removal(kind, what)).join();
  }

  private void read(Entity entity, String column, Collection<Long> keys, Searcher.Taker taker)
      throws SQLException {
    try (Connection connection = database.openForReading()) {
      new Searcher(connection, database).each(entity, column, keys, taker);
    }
  }

  @FunctionalInterface
  interface Question<T> {
    T ask(Searcher files) throws SQLException;
  }

  /// Reads the files in one transaction.
  <T> T inFiles(Question<T> question) throws SQLException {
    try (Connection connection = database.openForReading()) {
      var searcher = new Searcher(connection, database);
      return searcher.atOnce(() -> question.ask(searcher));
    }
  }

  /// What a search takes from PostgreSQL.
  Hits search(int partitionId, Search search, Cancellation cancellation) throws SQLException {
    return inFiles(
        files ->
            files.until(
                cancellation,
                () ->
                    postgres.beside(
                        partitionId, files, search.entity(), true, there -> there.search(search))));
  }

  static Search all(Entity entity) {
    return new Search(entity, Condition.ALWAYS, List.of(), Page.first(1_000), true);
  }

  /// The numbers of the items that a search of the first partition takes from PostgreSQL.
  List<Long> found(Entity entity) throws SQLException {
    return search(1, all(entity), Cancellation.NEVER).hits().stream().map(Hit::id).toList();
  }

  String problems() {
    return postgres.reports().stream().map(MoveReport::problem).collect(Collectors.joining());
  }

  @Override
  public void close() throws SQLException {
    postgres.close();
    files.close();
  }
}
