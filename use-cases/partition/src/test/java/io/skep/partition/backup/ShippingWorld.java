package io.skep.partition.backup;

import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.admin.backup.BackupCommand.MarkBackup;
import io.skep.domain.engine.admin.document.Content;
import io.skep.partition.replica.BrokerWorld;
import io.skep.port.in.backup.Backups;
import io.skep.port.out.LogCodec;
import io.skep.port.out.PartitionLog;
import io.skep.port.out.Scheduler;
import io.skep.port.out.backup.BackupStore;
import io.skep.port.out.backup.DroppedEntryException;
import io.skep.port.out.backup.LogEntry;
import io.skep.port.out.backup.ShippedEntry;
import io.skep.port.out.backup.ShippedFile;
import io.skep.port.out.backup.ShippedHead;
import io.skep.port.out.backup.ShippedLogs;
import io.skep.port.out.document.DocumentFiles;
import io.skep.threads.status.ShippingLags;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/// One partition with its log and a backup store, all in memory. Each port implements the methods
/// that the shipping calls.
final class ShippingWorld implements ShippedReplica {
  final BrokerWorld world = new BrokerWorld(1, 1);
  final List<LogEntry> log = new ArrayList<>();
  final TreeMap<Long, Backups.State> backups = new TreeMap<>();
  final Map<ShippedFile, List<ShippedEntry>> files = new LinkedHashMap<>();
  final Map<Long, ShippedHead> heads = new HashMap<>();
  final List<Content> documents = new ArrayList<>();
  final List<Long> requested = new ArrayList<>();
  ClusterLayout layout = ClusterLayout.first(1, PartitionDistribution.roundRobin(1, 1, 1));
  LogNotes notes = new LogNotes(100);
  long firstKept;
  boolean isStoreAway;
  boolean failsToBegin;
  Optional<String> writerId = Optional.of("original");
  boolean leads = true;
  int storeCalls;

  private final Engine engine = new Engine(1, 1, world.resources, false);

  /// Begins a backup, and applies its mark.
  void backUp(long id, Backups.State state) {
    backups.put(id, state);
    apply(id);
  }

  /// Applies an entry that changes nothing.
  void work() {
    apply(engine.state().backupMark().backupId());
  }

  private void apply(long backupId) {
    long index = log.size();
    var command = new MarkBackup(backupId);
    var stamp = new LogCodec.Batch(Engine.LOGIC_VERSION, world.time.nowMs(), 0, index);
    byte[] content = world.codec.encodeEntry(stamp, List.of(world.codec.encode(command)));
    log.add(new LogEntry(index, 1, content));
    notes.begin(engine, index - 1);
    engine.process(command, stamp.timeMs(), 0, index);
    notes.applied(engine, index, content.length);
    notes.committed(index);
  }

  /// Starts again from a snapshot of the last entry.
  void restart() {
    notes = new LogNotes(100);
    notes.begin(engine, log.size() - 1);
  }

  /// The indexes in the store after a backup.
  List<Long> shipped(long backupId) {
    return filesOf(backupId).stream()
        .flatMap(file -> files.get(file).stream())
        .map(ShippedEntry::index)
        .toList();
  }

  private List<ShippedFile> filesOf(long backupId) {
    return files.keySet().stream().filter(file -> file.backupId() == backupId).toList();
  }

  ShippingParts parts(Scheduler scheduler) {
    Backups calls = port(Backups.class, this::backupCall);
    var backup =
        new ContinuousBackup(
            port(BackupStore.class, this::storeCall),
            port(ShippedLogs.class, this::storeCall),
            () -> calls,
            new ShippingLags(),
            1_000,
            1 << 30,
            1_000);
    return new ShippingParts(
        1, backup, this, notes, world.codec, world.time, scheduler, world.environment(0).log());
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the proxy returns it
  private Object backupCall(String method, Object[] arguments) {
    if (method.equals("writerId")) return CompletableFuture.completedFuture(writerId);
    long id = (long) arguments[0];
    if (method.equals("takeAutomatic")) {
      if (failsToBegin)
        return CompletableFuture.failedFuture(
            new Backups.BackupException(Backups.Reason.STORE_FAILED, "the listing has failed"));
      if (backups.containsValue(Backups.State.IN_PROGRESS))
        return CompletableFuture.failedFuture(
            new Backups.BackupException(Backups.Reason.ID_TAKEN, "in progress"));
      requested.add(id);
      return CompletableFuture.completedFuture(id);
    }
    Backups.State state = backups.getOrDefault(id, Backups.State.DOES_NOT_EXIST);
    return CompletableFuture.completedFuture(new Backups.BackupReport(id, state, "", List.of()));
  }

  @SuppressWarnings("unchecked")
  private Object storeCall(String method, Object[] arguments) {
    storeCalls++;
    if (isStoreAway) return new IOException("the store is away");
    long id = arguments != null && arguments[0] instanceof Long backupId ? backupId : 0;
    return switch (method) {
      case "ids" -> List.copyOf(backups.keySet());
      case "layout", "writeDocument" -> null;
      case "hasBackup" -> backups.containsKey(id);
      case "pinnedTo" -> port(ShippedLogs.class, this::storeCall);
      case "head" -> heads.get(id);
      case "files" -> filesOf(id);
      case "read" -> files.get((ShippedFile) arguments[0]);
      case "documentsIn" -> Set.of("in-backup");
      case "write" -> {
        heads.put(id, (ShippedHead) arguments[2]);
        yield backups.containsKey(id);
      }
      case "append" -> {
        var entries = (List<ShippedEntry>) arguments[2];
        long first = entries.getFirst().index();
        files.put(
            new ShippedFile(id, 1, first, entries.getLast().index(), 0, 0, (long) arguments[3]),
            entries);
        yield backups.containsKey(id);
      }
      default -> throw new AssertionError(method);
    };
  }

  @Override
  public PartitionLog log() {
    return port(
        PartitionLog.class,
        (method, arguments) ->
            switch (method) {
              case "confirmLead" -> CompletableFuture.completedFuture(leads);
              case "progress" ->
                  new PartitionLog.Progress(1, log.size() - 1, log.size() - 1, -1, true);
              case "keepsErased" -> false;
              case "read" -> read((long) arguments[0], (long) arguments[1]);
              default -> throw new AssertionError(method);
            });
  }

  private Object read(long first, long last) {
    return first < firstKept
        ? new DroppedEntryException(first)
        : List.copyOf(log.subList((int) first, (int) last + 1));
  }

  /// @param calls returns the result of a method, or an exception to throw
  private static <T> T port(Class<T> type, BiFunction<String, Object[], Object> calls) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> {
              Object result = calls.apply(method.getName(), arguments);
              if (result instanceof IOException failure) throw failure;
              return result;
            }));
  }

  @Override
  public ClusterLayout layout() {
    return layout;
  }

  @Override
  public boolean canBeBackedUp() {
    return true;
  }

  @Override
  public List<Content> documents() {
    return documents;
  }

  @Override
  public DocumentFiles.Source open(Content content) {
    return _ -> new byte[1];
  }
}
