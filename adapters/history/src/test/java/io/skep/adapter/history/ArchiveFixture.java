package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.adapter.history.postgres.PostgresSettings;
import io.skep.adapter.history.search.OpenSearch;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.operation.batch.BatchCommand.ContinueBatches;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.search.HistoryGap;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.harness.Await;
import io.skep.port.out.Reply;
import io.skep.port.out.history.HistoryException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;

/// A partition that archives its instances as soon as they end.
final class ArchiveFixture implements AutoCloseable {
  final HistoryFixture leader;
  final EngineFixture engine;
  private final Path directory;

  ArchiveFixture(Path directory, PostgresSettings postgres) {
    this.directory = directory;
    leader = new HistoryFixture(settings(directory, postgres));
    engine = leader.engine;
    engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
  }

  static HistorySettings settings(Path directory, PostgresSettings postgres) {
    return new HistorySettings(
        true,
        directory,
        Duration.ofDays(36_500),
        0,
        SizeLimit.NONE,
        postgres,
        new HistorySettings.AuditLimits(Duration.ofDays(36_500), 0));
  }

  /// Restarts the leader, which then knows only what its files have.
  void restart(PostgresSettings postgres) {
    leader.restart(settings(directory, postgres));
    engine.cancel(4711);
  }

  /// Runs an instance with one variable to its end, and lets a second pass.
  long complete() {
    long key = engine.create("order", "{\"n\":1}");
    engine.work("pay");
    engine.pass(Duration.ofSeconds(1));
    return key;
  }

  void delete(long key) {
    var work = BatchWork.of(BatchType.DELETE_PROCESS_INSTANCE);
    engine.process(new CreateBatch(1, 0, work, List.of(new BatchItem(key, key))));
    engine.process(new ContinueBatches());
  }

  /// The instance key of each item, in order; empty if the search is refused because of PostgreSQL.
  Optional<List<Long>> found(Entity entity) {
    try {
      return Optional.of(
          leader.all(entity).stream()
              .map(row -> (Long) row.get("processInstanceKey"))
              .sorted()
              .toList());
    } catch (CompletionException e) {
      var cause = assertInstanceOf(HistoryException.class, e.getCause());
      assertEquals(Reply.Reason.TIMEOUT, cause.reason(), cause::getMessage);
      return Optional.empty();
    }
  }

  List<HistoryGap> gaps() {
    leader.all(Entity.PROCESS_DEFINITION);
    return leader.history().archiveGaps(1);
  }

  /// How many ended instances are in the leader's files.
  long inFiles() throws Exception {
    leader.all(Entity.PROCESS_DEFINITION);
    return SegmentedFixture.read(
        leader.history().database(1),
        files ->
            files.blocks().liveInstances()
                + new OpenSearch(files.live(), files.open())
                    .count(Entity.PROCESS_INSTANCE, ProcessInstanceFields.END_DATE.exists(true)));
  }

  /// Lets the leader work until something holds.
  void leadUntil(String what, Callable<Boolean> state) {
    Await.within(Duration.ofMinutes(1))
        .until(
            what,
            () -> {
              leader.expireSome();
              return state.call();
            });
  }

  @Override
  public void close() {
    leader.close();
  }
}
