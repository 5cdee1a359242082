package io.skep.bootstrap.command;

import io.skep.adapter.backup.StoredBackups;
import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.raft.RestoreDirectory;
import io.skep.adapter.raft.RestoredData;
import io.skep.port.out.LogException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;

/// `skep restore`: fills a broker's data directory from a backup and the log after it.
public final class RestoreCommand {
  private RestoreCommand() {}

  /// Restores, and prints what it has done.
  ///
  /// @param configFiles of `--config`, for the command that a failure suggests
  /// @param configuration of the broker
  /// @throws RuntimeException if it fails; the message says why, and what can be restored instead
  public static void run(
      RestoreOptions options,
      List<Path> configFiles,
      Configuration configuration,
      PrintStream out) {
    StoredBackups store = Restore.storeOf(configuration);
    BrokerConfig config = BrokerConfig.of(configuration);
    RestoreOptions.ignoredSettings(configuration).forEach(out::println);
    try {
      // A script may try a restore before the first start, and continue if the store is empty.
      if (!store.ids().isEmpty())
        new RestoreDirectory(config.internalApi().dataDirectory()).beginRestore();
      var restore = new Restore(store, options.request(), config);
      RestoredData data = restore.data(config);
      RestoredData.Result restored = data.prepare(restore.distribution(configuration));
      restore.recordSkips();
      data.finish();
      DirectoryOwner.handOver(config.internalApi().dataDirectory());
      restore.report(config, restored).forEach(out::println);
      if (config.partitions().clusterSize() > 1)
        out.println(
            restore.plan().point().time() == null
                ? "Restore the backup on all brokers before you start any of them."
                : "Run the same command on all brokers before you start any of them. All must report this time.");
    } catch (IOException e) {
      throw options.failure("restore", options.repeated(configFiles), e, store);
    } catch (LogException e) {
      throw Restore.isOfStore(e)
          ? options.failure("restore", options.repeated(configFiles), e, store)
          : e;
    }
  }
}
