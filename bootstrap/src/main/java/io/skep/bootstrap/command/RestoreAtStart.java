package io.skep.bootstrap.command;

import io.skep.adapter.backup.StoredBackups;
import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.keys.RestoreKeys;
import io.skep.adapter.config.keys.RestoreKeys.Mode;
import io.skep.adapter.raft.RestoreDirectory;
import io.skep.adapter.raft.RestoredData;
import io.skep.adapter.raft.StartGate;
import io.skep.domain.cluster.admission.EmptyStart;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.time.Backoff;
import io.skep.gateway.backup.Lineages;
import io.skep.gateway.backup.RestoreRequest;
import io.skep.gateway.backup.StoreContents;
import io.skep.gateway.backup.StoredCluster;
import io.skep.port.out.LogException;
import io.skep.port.out.backup.RestorePoint;
import io.skep.threads.status.StartProgress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps brokers with empty disks from creating an empty cluster while the store has backups, and
/// restores them if that is configured (ADR 89).
///
/// The store is read on another thread, so that the broker keeps answering probes and other
/// brokers. Once the files are ready, [Restored] ends the start, and the broker starts again from
/// them.
public final class RestoreAtStart implements StartGate {
  private static final Logger LOG = LoggerFactory.getLogger("skep");
  private static final long STORE_PAUSE_MS = 5_000;

  /// An attempt that fails may have read several backups.
  private static final Backoff BACKOFF = new Backoff(500, 300_000);

  private final Configuration configuration;
  private final BrokerConfig config;
  private final RestoreDirectory directory;
  private final StoredBackups store;
  private final StartProgress progress;
  private final Mode mode;
  private final RestoreRequest request;

  /// Whether even an empty store is no reason to start empty.
  private final boolean needsBackup;

  private @Nullable CompletableFuture<Outcome> attempt;
  private @Nullable EmptyStart attempted;
  private long nextAttemptNanos = System.nanoTime();
  private long pauseMs = BACKOFF.firstMs();
  private boolean mayWait = true;
  private volatile String reason = "";

  /// What an attempt has come to.
  private sealed interface Outcome {
    record StoreIsEmpty() implements Outcome {}

    record Wait(String reason, long longestPauseMs) implements Outcome {
      Wait(String reason) {
        this(reason, BACKOFF.longestMs());
      }
    }

    record Prepared(RestorePoint point, RestoredData data, List<String> report)
        implements Outcome {}
  }

  /// Ends the start of a broker whose restored files are ready.
  public static final class Restored extends RuntimeException {
    private static final long serialVersionUID = 1;
    private final transient Outcome.Prepared prepared;

    private Restored(Outcome.Prepared prepared) {
      super("The broker has to start again with the restored data");
      this.prepared = prepared;
    }

    /// Puts the files in place. To be called when the broker has stopped.
    ///
    /// @throws LogException if that fails
    public void finish() {
      prepared.data().finish();
      for (String line : prepared.report()) {
        if (line.startsWith("Warning: ")) LOG.warn(line);
        else LOG.info(line);
      }
    }
  }

  private RestoreAtStart(
      Configuration configuration,
      BrokerConfig config,
      StartProgress progress,
      Mode mode,
      RestoreRequest request,
      boolean needsBackup) {
    this.configuration = configuration;
    this.config = config;
    this.progress = progress;
    this.mode = mode;
    this.request = request;
    this.needsBackup = needsBackup;
    directory = new RestoreDirectory(config.internalApi().dataDirectory());
    store = Restore.storeOf(configuration);
  }

  /// Returns the gate of a broker, or `null` if it has data or may start empty.
  ///
  /// @param variables of the environment; `ZEEBE_RESTORE=true` asks for a restore
  /// @throws RuntimeException if a setting is invalid, or a restore by hand has not finished
  public static @Nullable RestoreAtStart of(
      Configuration configuration,
      BrokerConfig config,
      StartProgress progress,
      Map<String, String> variables) {
    boolean isOrdered = RestoreOptions.isOrderedBy(variables);
    Mode mode = isOrdered ? Mode.RESTORE : RestoreKeys.mode(configuration);
    if (mode == Mode.EMPTY) return null;
    RestoreRequest request = RestoreOptions.requestOf(configuration, variables);
    var directory = new RestoreDirectory(config.internalApi().dataDirectory());
    try {
      if (!directory.isUnused()) return null;
      if (mode == Mode.WAIT) directory.refuseUnfinishedRestore();
      // They have the cluster settings of the last start, which the operator may have changed.
      directory.deleteUnusedLogs();
    } catch (IOException e) {
      throw new UncheckedIOException(
          "Expected to read and write '%s', but: %s".formatted(directory.path(), e), e);
    }
    boolean needsBackup =
        isOrdered
            || (mode == Mode.RESTORE && request.isPinned())
            || directory.hasUnfinishedRestore();
    return new RestoreAtStart(configuration, config, progress, mode, request, needsBackup);
  }

  /// Makes the start fail where it would wait for an operator. An embedded broker would block its
  /// program, and has no open port on which to say why.
  public StartGate withoutWaiting() {
    mayWait = false;
    return this;
  }

  @Override
  public boolean opens(EmptyStart start) {
    CompletableFuture<Outcome> running = attempt;
    if (running != null && !running.isDone()) return false;
    attempt = null;
    Outcome outcome = running == null ? null : running.join();
    // The other brokers may have changed while the store was read.
    if (outcome instanceof Outcome.Prepared prepared
        && start.agreesWith(prepared.point().backupId(), prepared.point().fingerprint()))
      throw new Restored(prepared);
    boolean isNew =
        outcome instanceof Outcome.StoreIsEmpty && start.kind() != EmptyStart.Kind.PARTLY_RESTORED;
    if (isNew || start.kind() == EmptyStart.Kind.IN_CLUSTER) {
      discard();
      progress.waitFor("");
      return true;
    }
    if (outcome instanceof Outcome.Wait(String why, long longestPauseMs)) {
      if (!mayWait)
        throw new IllegalStateException(
            "An embedded broker fails to start where another broker would wait: " + why);
      report(why);
      pauseMs = Math.min(BACKOFF.after(pauseMs), longestPauseMs);
      nextAttemptNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(pauseMs);
    }
    if (isNews(start) || System.nanoTime() - nextAttemptNanos >= 0) {
      attempted = start;
      attempt = CompletableFuture.supplyAsync(() -> attempt(start), Thread::startVirtualThread);
    }
    return false;
  }

  private boolean isNews(EmptyStart start) {
    EmptyStart before = attempted;
    return before == null
        || before.kind() != start.kind()
        || !before.present().equals(start.present());
  }

  private void report(String why) {
    if (!why.equals(reason)) LOG.warn(why);
    reason = why;
    progress.waitFor(why);
  }

  private void discard() {
    try {
      directory.discard();
    } catch (IOException e) {
      throw new UncheckedIOException(
          "Expected to delete an unfinished restore in '%s', but: %s"
              .formatted(directory.path(), e),
          e);
    }
  }

  // ---- on the other thread

  private Outcome attempt(EmptyStart start) {
    StoreContents contents;
    try {
      // By default a missing directory is a new store. The key leap covers one that is unmounted.
      if (needsBackup || configuration.isSet(RestoreKeys.MODE)) store.requireStore();
      contents = StoreContents.read(store, store.logs(), null);
      if (contents.isEmpty() && !needsBackup && start.kind() != EmptyStart.Kind.PARTLY_RESTORED)
        return new Outcome.StoreIsEmpty();
      if (start.kind() == EmptyStart.Kind.ONLY_REPLICA_LOST) return onlyReplicaLost();
      if (mode == Mode.WAIT) return awaitDecision(contents);
    } catch (IOException | RuntimeException e) {
      return new Outcome.Wait(
          "The data directory is empty, and this broker waits until it can read the backup store: "
              + e.getMessage(),
          STORE_PAUSE_MS);
    }
    try {
      return start.kind() == EmptyStart.Kind.ALL_EMPTY ? restoreFirst(start) : follow(start);
    } catch (IOException | RuntimeException e) {
      boolean hasAdvice = !(e instanceof RuntimeException other) || Restore.isOfStore(other);
      return new Outcome.Wait(
          "The data directory is empty, and the restore has failed. This broker waits and tries again. "
              + (hasAdvice
                  ? Restore.explain(e, store, request, RestoreOptions::settings)
                  : e.getMessage()));
    }
  }

  private static Outcome onlyReplicaLost() {
    return new Outcome.Wait(
        "The data directory is empty, and it had the only replica of a partition. Mount the lost disk, or restore the whole cluster. To continue without that partition's data, start this broker once with skep.broker.data.readmit=true. See docs/operate/disaster-recovery.md");
  }

  private Outcome awaitDecision(StoreContents contents) throws IOException {
    var lineages = new Lineages(contents, store.logs());
    var clusters = new ArrayList<String>();
    for (StoredCluster each : lineages.current(contents.withBackups()))
      clusters.add(" of cluster " + lineages.describe(each));
    return new Outcome.Wait(
        "The data directory is empty, but the store has backups%s. This broker waits for your decision: restart all brokers with %s=RESTORE to restore%s, or with EMPTY to start a new cluster. See 'Runbook: all disks are lost' in docs/operate/backups.md"
            .formatted(
                String.join(" and", clusters),
                RestoreKeys.MODE.name(),
                clusters.size() > 1
                    ? " the cluster that you name in " + RestoreKeys.CLUSTER_ID.name()
                    : ""));
  }

  /// Restores while no broker has data.
  private Outcome restoreFirst(EmptyStart start) throws IOException {
    // An absent broker may have newer data than the store, and may still be shipping it.
    var absent = new TreeSet<Integer>();
    config.partitions().distribution().partitions().forEach(each -> absent.addAll(each.nodeIds()));
    absent.removeAll(start.present());
    if (!absent.isEmpty())
      return new Outcome.Wait(
          "The data directory is empty. The restore begins when the brokers %s are running, because they may have newer data than the backup store"
              .formatted(absent));
    var restore = new Restore(store, request, config);
    ClusterLayout former = restore.plan().backup().layout();
    if (former != null && !request.isPinned() && !hasMajority(start, former))
      return new Outcome.Wait(
          "The data directory is empty, but the backup's cluster has the brokers %s, and most of them may still have its data. Start them, and correct this broker's cluster settings. To restore without them, set %s=%s"
              .formatted(
                  former.brokers(), RestoreKeys.CLUSTER_ID.name(), restore.plan().cluster().id()));
    List<String> later = restore.successors().stream().map(StoredCluster::id).toList();
    if (request.isPinned() && !configuration.of(RestoreKeys.DISCARD, List.of()).containsAll(later))
      return new Outcome.Wait(
          "The data directory is empty, and the settings ask for %s, but the cluster has been restored since and has later data. To restore the latest moment, remove toTime, backupId and clusterId. To give up the later data, set %s=%s"
              .formatted(restore.describe(), RestoreKeys.DISCARD.name(), String.join(",", later)));
    return prepare(restore);
  }

  private static boolean hasMajority(EmptyStart start, ClusterLayout former) {
    long present = former.brokers().stream().filter(start.present()::contains).count();
    return 2 * present > former.brokers().size();
  }

  /// Restores what other brokers have restored.
  private Outcome follow(EmptyStart start) throws IOException {
    long backupId = start.withData().getFirst().backupId();
    boolean hasLog = request.backupId() == null || request.toMs() != null;
    long toMs = request.toMs() == null ? RestoreRequest.LATEST : request.toMs();
    var restore = new Restore(store, request.from(backupId, hasLog ? toMs : null), config);
    if (start.agreesWith(backupId, restore.plan().point().fingerprint())) return prepare(restore);
    return new Outcome.Wait(
        "The data directory is empty, and other brokers have restored backup %d to another time than this broker's settings ask for. Give all brokers the same skep.broker.restore settings"
            .formatted(backupId));
  }

  private Outcome prepare(Restore restore) throws IOException {
    report("The data directory is empty. Restoring " + restore.describe());
    RestoredData data = restore.data(config);
    try {
      RestoredData.Result result = data.prepare(restore.distribution(configuration));
      restore.recordSkips();
      return new Outcome.Prepared(restore.plan().point(), data, restore.report(config, result));
    } catch (IOException | RuntimeException e) {
      // It would keep the broker from starting after the operator has changed the mode.
      directory.discard();
      throw e;
    }
  }
}
