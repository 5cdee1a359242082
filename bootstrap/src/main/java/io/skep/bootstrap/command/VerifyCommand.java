package io.skep.bootstrap.command;

import io.skep.adapter.backup.StoredBackups;
import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Inputs;
import io.skep.adapter.config.Role;
import io.skep.adapter.config.keys.BrokerKeys;
import io.skep.adapter.config.keys.NetworkKeys;
import io.skep.adapter.config.value.Durations;
import io.skep.adapter.raft.RestoredData;
import io.skep.disk.Directories;
import io.skep.gateway.backup.RestoreRequest;
import io.skep.partition.backup.Rehearsal;
import io.skep.port.out.LogException;
import io.skep.port.out.backup.BackupStore.Backup;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// `skep backup verify`: restores all partitions into a scratch directory, and replays them.
public final class VerifyCommand {
  private static final int ATTEMPTS = 10;
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final Function<BrokerConfig, Rehearsal> rehearsals;
  private final PrintStream out;

  /// @param rehearsals builds the rehearsal of a broker that is never started
  public VerifyCommand(Function<BrokerConfig, Rehearsal> rehearsals, PrintStream out) {
    this.rehearsals = rehearsals;
    this.out = out;
  }

  /// Only reads the store, and deletes the scratch directory in the end.
  ///
  /// @param configFiles of `--config`, for the command that a failure suggests
  /// @param configuration of a broker, of which only the backup store, sizes and skipped commands
  ///   are used
  /// @throws RuntimeException if the verification fails; the message says why
  public void run(RestoreOptions options, List<Path> configFiles, Configuration configuration) {
    var report = new VerifyReport(out, options.isJson());
    try {
      verify(options, configFiles, configuration, report);
    } catch (RuntimeException e) {
      report.failed(e);
      throw e;
    }
    report.succeeded();
  }

  private void verify(
      RestoreOptions options,
      List<Path> configFiles,
      Configuration configuration,
      VerifyReport report) {
    StoredBackups store = Restore.storeOf(configuration);
    try {
      Restore restore = plan(store, options.request());
      report.planned(restore);
      Path scratch = createScratch(options.directory());
      try {
        int partitions = restore.plan().backup().partitionCount();
        long bytes = rehearse(restore, scratchBroker(configuration, scratch, partitions), report);
        report.restored(restore, bytes);
        check(restore, options.maxAge());
      } finally {
        Directories.deleteAll(scratch);
      }
    } catch (IOException e) {
      throw options.failure("backup verify", options.repeated(configFiles), e, store);
    } catch (LogException e) {
      if (!Restore.isOfStore(e)) throw e;
      throw options.failure("backup verify", options.repeated(configFiles), e, store);
    }
  }

  /// A running cluster may just be beginning a backup, which looks like missing files for a moment.
  private static Restore plan(StoredBackups store, RestoreRequest request) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return new Restore(store, request, true);
      } catch (IOException e) {
        if (attempt == ATTEMPTS || !hasJustBegun(store)) throw e;
        LockSupport.parkNanos(PAUSE.toNanos());
      }
    }
  }

  private static boolean hasJustBegun(StoredBackups store) throws IOException {
    List<Long> ids = store.ids();
    Backup last = ids.isEmpty() ? null : store.find(ids.getLast());
    return last != null
        && !last.isDamaged()
        && last.createdAt().plus(PAUSE.multipliedBy(ATTEMPTS)).isAfter(Instant.now());
  }

  private static void check(Restore restore, @Nullable Duration maxAge) {
    if (!restore.damages().isEmpty())
      throw new IllegalStateException(
          "Expected an intact store, but %s. The store can still restore %s. Put the files back, or delete the damaged backup"
              .formatted(String.join("; ", restore.damages()), restore.describe()));
    Instant complete = Instant.ofEpochMilli(restore.plan().completeUntilMs());
    Duration age = Duration.between(complete, Instant.now());
    if (maxAge != null && age.compareTo(maxAge) > 0)
      throw new IllegalStateException(
          "Expected data that is at most %s old, but the store has everything only up to %s, which is %,d s ago. Check that the cluster takes backups and ships its log to this store"
              .formatted(Durations.show(maxAge), complete, age.toSeconds()));
  }

  private static Path createScratch(@Nullable String parent) throws IOException {
    return parent == null
        ? Files.createTempDirectory("skep-verify")
        : Files.createTempDirectory(Files.createDirectories(Path.of(parent)), "skep-verify");
  }

  /// Has none of the cluster's exporters, connectors, databases or members.
  private static BrokerConfig scratchBroker(Configuration real, Path scratch, int partitions) {
    var skips = BrokerKeys.SKIP_COMMANDS;
    var settings =
        List.of(
            "zeebe.broker.data.directory=" + scratch.toAbsolutePath(),
            "zeebe.broker.network.host=127.0.0.1",
            BrokerKeys.PARTITIONS_COUNT.name() + "=" + partitions,
            NetworkKeys.MAX_MESSAGE_SIZE.name() + "=" + real.of(NetworkKeys.MAX_MESSAGE_SIZE),
            skips.name() + "=" + skips.type().show().apply(real.of(skips, List.of())),
            BrokerKeys.LOG_SEGMENT_SIZE.name() + "=" + real.of(BrokerKeys.LOG_SEGMENT_SIZE));
    var inputs = new Inputs(settings, Map.of(), Map.of(), null, scratch, scratch);
    return BrokerConfig.ofEmbedded(Configuration.load(Role.BROKER, inputs));
  }

  /// @return the size of the files
  private long rehearse(Restore restore, BrokerConfig scratch, VerifyReport report) {
    RestoredData data = restore.data(scratch);
    RestoredData.Result restored = data.restore(scratch.partitions().distribution());
    rehearsals
        .apply(scratch)
        .run(restored.layout(), data::replay, report::warn)
        .forEach(report::replayed);
    return restored.bytes();
  }
}
