package io.skep.adapter.history;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.postgres.LocalRows;
import io.skep.adapter.history.postgres.Move;
import io.skep.adapter.history.postgres.PostgresHistory;
import io.skep.adapter.history.retention.ExpiredRows;
import io.skep.adapter.history.retention.ExpiredRows.AuditEntries;
import io.skep.adapter.history.retention.ExpiredRows.Found;
import io.skep.adapter.history.retention.Oldest;
import io.skep.adapter.history.search.OpenSearch;
import io.skep.adapter.history.store.ArchiveLedger;
import io.skep.adapter.history.store.Contents;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.ElementDictionary;
import io.skep.adapter.history.store.Losses;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.copy.RowTransfers;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.view.BatchOperationItemFields;
import io.skep.domain.view.Entity;
import io.skep.port.out.history.HistoryRetention;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Empties the history files of a partition that is being removed, oldest rows first. If PostgreSQL
/// is configured, instances, decisions and the audit log are archived there. All other rows go to
/// the partition that takes over.
///
/// @param local reads the rows to archive from the files
record HistoryHandOver(int partitionId, LocalHistory history, LocalRows local) {
  private static final int AT_ONCE = 2_000;
  private static final long POSTGRES_SECONDS = 120;

  /// See [HistoryRetention#handOver].
  Expiry next(long position, int maxBytes, HistoryRetention.Heir heir)
      throws SQLException, IOException {
    Database database = history.database(partitionId);
    if (!database.exists() || database.snapshot() == null) throw notWritten();
    try (var _ = database.segments().hold();
        Connection connection = database.openAlone();
        Contents files = Contents.read(connection, database)) {
      var rows = new ExpiredRows(files);
      if (files.position() < position) throw notWritten();
      ElementDictionary.verify(connection);
      PostgresHistory postgres = history.postgres();
      boolean isMoved = postgres != null;
      Found instances = rows.instances(Long.MAX_VALUE, 0, !isMoved, AT_ONCE);
      Found decisions = rows.decisions(Long.MAX_VALUE, AT_ONCE);
      // Batch operations go after the instances, which take their batch items along to PostgreSQL.
      Found batches = instances.rows().isEmpty() ? rows.batches(Long.MAX_VALUE) : Found.NONE;
      AuditEntries audit = rows.audit(Long.MAX_VALUE, Long.MAX_VALUE, AT_ONCE);
      List<Expiry.Erased> entries = List.of();
      var parcels = new RowTransfers(connection, Integer.toString(partitionId), maxBytes, heir);
      if (postgres != null) {
        ArchiveStep step =
            ArchiveStep.of(
                connection, Oldest.of(instances, decisions, audit), Oldest.NONE, AT_ONCE);
        boolean isLast = step.move().isEmpty() && batches.rows().isEmpty();
        switch (await(
            isLast
                ? postgres.handOver(partitionId, step.move().writers())
                : postgres.move(partitionId, step.move(), local))) {
          case Move.Diverged diverged -> {
            if (diverged.kept().isEmpty()) throw new IOException("PostgreSQL to be checked again");
            return ArchiveStep.expiry(diverged);
          }
          case Move.Done done -> {
            entries = step.entries(done, 0);
            if (isLast && done.mark() != 0) sendLedger(files, done.mark(), parcels);
          }
        }
      } else {
        files.find(
            Entity.PROCESS_INSTANCE,
            instances.ids(),
            (root, items) -> parcels.addFamily(root.id(), items));
        send(files, Entity.DECISION_INSTANCE, decisions.ids(), parcels);
        send(files, Entity.AUDIT_LOG, audit.ids(), parcels);
      }
      new OpenSearch(connection, files.open())
          .each(
              Entity.BATCH_OPERATION_ITEM,
              BatchOperationItemFields.BATCH_OPERATION_KEY.in(batches.ids()),
              item -> parcels.add(Row.copyOf(item)));
      send(files, Entity.BATCH_OPERATION, batches.ids(), parcels);
      parcels.send();
      if (instances.rows().isEmpty()) parcels.sendLosses(new Losses(connection).all());
      return new Expiry(
          instances.cut(),
          decisions.cut(),
          batches.cut(),
          isMoved,
          Long.MAX_VALUE,
          entries,
          audit.cuts());
    } catch (UncheckedIOException e) {
      throw requireNonNull(e.getCause());
    }
  }

  /// Lets the heir notice an archive that goes back to before the hand-over. It would then find
  /// none of this partition's rows, and has to repeat the deletions.
  private static void sendLedger(Contents files, long mark, RowTransfers parcels)
      throws SQLException, IOException {
    var ledger = new ArchiveLedger(files.live());
    for (List<Expiry.Erased> entries : ledger.export(parcels.mostEntries())) parcels.send(entries);
    parcels.send(ArchiveStep.moved(mark, 0, files.timeMs()));
  }

  private static void send(Contents files, Entity entity, List<Long> ids, RowTransfers parcels)
      throws SQLException {
    files.find(entity, ids, (item, _) -> parcels.add(Row.copyOf(item)));
  }

  private IOException notWritten() {
    return new IOException("the history of partition %d to be written".formatted(partitionId));
  }

  private static Move.Outcome await(CompletableFuture<Move.Outcome> done) throws IOException {
    try {
      return done.get(POSTGRES_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException | ExecutionException | CancellationException e) {
      throw new IOException("PostgreSQL to accept the history", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the broker to start again", e);
    } finally {
      done.cancel(false);
    }
  }
}
