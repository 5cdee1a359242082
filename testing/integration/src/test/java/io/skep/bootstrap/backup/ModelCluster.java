package io.skep.bootstrap.backup;

import io.skep.adapter.backup.MemoryFiles.Killed;
import io.skep.adapter.backup.StoredBackups;
import io.skep.bootstrap.backup.TakenBackup.Part;
import io.skep.domain.cluster.PartitionDistribution.Replica;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.Founding;
import io.skep.domain.cluster.layout.PartitionLayout;
import io.skep.domain.engine.Answer.BackupMarked;
import io.skep.domain.engine.Answer.ClusterIdentified;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.backup.BackupCommand.MarkBackup;
import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.gateway.backup.BackupUseCases;
import io.skep.port.in.backup.BackupPlan;
import io.skep.port.in.backup.Backups;
import io.skep.port.out.FakeBrokers;
import io.skep.port.out.backup.MailCount;
import io.skep.port.out.backup.PartitionCopy;
import io.skep.port.out.backup.PartitionCopy.CopiedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/// A cluster whose partitions are lists of entries. The product's use cases take and delete its
/// backups.
final class ModelCluster {
  static final String STATE = "sm/state";

  /// How the upload of a backup ends.
  enum Upload {
    COMPLETES,
    FAILS,
    IS_KILLED
  }

  final String id;

  /// The backup that it was restored from, `null` if it started empty.
  final TakenBackup source;

  final long startedMs;

  /// The logs of the partitions that it has now.
  final List<List<Entry>> logs = new ArrayList<>();

  /// `null` while it runs release 0.4.
  ClusterIdentity identity;

  long stoppedMs = Long.MAX_VALUE;

  private final World world;
  private final BackupPlan plan;
  private final StoredBackups store;
  private final FakeBrokers brokers = new FakeBrokers();
  private final List<LogShipping> shipping = new ArrayList<>();
  private BackupUseCases useCases;
  private long markedId;

  /// Marked, and not yet stored.
  private TakenBackup pending;

  private record Copy(String group, long term, String snapshot, List<CopiedFile> files)
      implements PartitionCopy {
    @Override
    public void close() {}
  }

  /// @param restored the log of each partition
  ModelCluster(World world, BackupPlan plan, TakenBackup source, List<List<Entry>> restored) {
    this.world = world;
    this.plan = plan;
    this.source = source;
    id = "cluster" + (char) ('A' + world.clusters.size());
    startedMs = world.nextMs();
    store = world.open(this);
    for (List<Entry> log : restored) logs.add(new ArrayList<>(log));
    if (source != null) markedId = logs.getFirst().getLast().markedId();
    brokers.onSend = () -> answer(brokers.last());
    beginRange();
  }

  boolean isRunning() {
    return stoppedMs == Long.MAX_VALUE;
  }

  /// The ancestor that started empty.
  ModelCluster root() {
    return source == null ? this : source.owner.root();
  }

  long restoredFrom() {
    return source == null ? 0 : source.id;
  }

  Backups backups() {
    return useCases.backups();
  }

  /// Gives it an identity, as partition 1 does in this release.
  void identify() {
    ClusterIdentity parent = source == null ? null : logs.getFirst().getLast().identity();
    identity =
        new ClusterIdentity(
            id,
            parent == null ? "" : parent.id(),
            parent == null ? id : parent.lineage(),
            restoredFrom(),
            world.nextMs(),
            markedId);
    append(1, null);
  }

  private void beginRange() {
    shipping.clear();
    logs.forEach(_ -> shipping.add(new LogShipping(world.files, store.logs())));
    restart();
  }

  /// Forgets what the broker has in memory.
  void restart() {
    List<PartitionLayout> partitions =
        IntStream.rangeClosed(1, logs.size())
            .mapToObj(each -> new PartitionLayout(each, List.of(new Replica(0, 1)), base(each), ""))
            .toList();
    var layout = ClusterLayout.first(new Founding(1, 1, restoredFrom()), partitions, 0);
    useCases = new BackupUseCases(plan, store, layout, brokers, world.time);
  }

  /// Distinguishes a partition from an earlier one with the same ID.
  private long base(int partitionId) {
    return partitionId == 1 ? 0 : logs.get(partitionId - 1).getFirst().timeMs() - World.BEGIN_MS;
  }

  /// Adds or removes partitions, which ends the shipped logs.
  void scale(int count) {
    while (logs.size() > count) logs.removeLast();
    while (logs.size() < count) logs.add(new ArrayList<>());
    for (int partition = 1; partition <= count; partition++) append(partition, null);
    beginRange();
  }

  private void answer(FakeBrokers.Sent sent) {
    if (!(sent.command() instanceof MarkBackup(long backupId))) {
      sent.answer(
          identity == null ? Rejection.untilUpgraded("a test") : new ClusterIdentified(identity));
      return;
    }
    boolean isNew = backupId > markedId;
    if (isNew) {
      markedId = backupId;
      pending = world.backups.get(backupId);
      for (int partition = 1; partition <= logs.size(); partition++) {
        append(partition, null);
        var part = new Part(pending, partition, logs.get(partition - 1));
        pending.parts.add(part);
        shipping.get(partition - 1).marked(part);
      }
    }
    sent.answer(new BackupMarked(markedId, isNew));
  }

  private void append(int partitionId, MailCount changed) {
    List<Entry> log = logs.get(partitionId - 1);
    var mail = new TreeMap<Integer, MailCount>();
    if (!log.isEmpty()) mail.putAll(log.getLast().mail().headMap(logs.size() + 1));
    if (changed != null) mail.put(changed.partitionId(), changed);
    log.add(new Entry(world.nextMs(), mail, markedId, identity));
  }

  /// One partition sends a message to another, and takes what that one has sent and confirmed.
  void work(int from, int to) {
    MailCount own = logs.get(from - 1).getLast().mail(to);
    MailCount other = logs.get(to - 1).getLast().mail(from);
    append(
        from,
        from == to ? null : new MailCount(to, own.sent() + 1, other.received(), other.sent()));
  }

  /// Does what is due, including the backup that a shipped log needs to start from.
  void look() {
    world.whileDeleting(useCases::look);
    if (pending == null && shipping.stream().anyMatch(LogShipping::needsBackup)) take();
  }

  void take() {
    try {
      useCases.take();
    } catch (Backups.BackupException e) {
      if (e.reason() != Backups.Reason.STORE_FAILED) throw e;
    }
  }

  /// Stores the backup that was just marked, if there is one.
  ///
  /// @param partitionId whose upload ends in this way. The others complete
  void upload(Upload upload, int partitionId) {
    TakenBackup backup = pending;
    pending = null;
    if (backup == null) return;
    boolean isComplete = true;
    for (Part part : backup.parts)
      isComplete &= store(part, part.partitionId == partitionId ? upload : Upload.COMPLETES);
    backup.isComplete = isComplete;
    backup.sharedFiles = world.files.sharedBy(backup.id);
  }

  private boolean store(Part part, Upload upload) {
    int partition = part.partitionId;
    if (upload == Upload.IS_KILLED) world.files.killAfter(0);
    try {
      return store.store(
          part.backup.id, partition, base(partition), part.markIndex, () -> copy(part, upload));
    } catch (IOException | Killed _) {
      return false;
    }
  }

  private Copy copy(Part part, Upload upload) throws IOException {
    if (upload == Upload.FAILS) throw new IOException("the disk has failed");
    int partition = part.partitionId;
    return new Copy(
        new UUID(0, partition).toString(),
        1,
        "",
        List.of(
            file(STATE, Entry.text(part.log.subList(0, part.markIndex))),
            file("history/partition-" + partition + ".segments/1", "ended instances")));
  }

  private CopiedFile file(String name, String text) throws IOException {
    byte[] content = text.getBytes(StandardCharsets.UTF_8);
    Path path = Files.write(world.directory.resolve(Path.of(name).getFileName()), content);
    var crc = new CRC32C();
    crc.update(content);
    return new CopiedFile(name, path, content.length, content.length, (int) crc.getValue());
  }

  void ship(int partitionId) throws IOException {
    shipping.get(partitionId - 1).ship(world.time.nowMs());
  }

  void ship() throws IOException {
    for (int partition = 1; partition <= logs.size(); partition++) ship(partition);
  }

  void stop() {
    stoppedMs = world.nextMs();
  }

  @Override
  public String toString() {
    return id;
  }
}
