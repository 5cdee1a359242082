package io.skep.adapter.raft.storage;

import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.disk.Directories;
import io.skep.disk.Disk;
import io.skep.disk.DurableFiles;
import io.skep.disk.OwnerOnly;
import io.skep.disk.PlainDigits;
import io.skep.domain.cluster.admission.DataClaim;
import io.skep.domain.cluster.layout.BrokerId;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.PartitionLayout;
import io.skep.domain.cluster.layout.Recovery;
import io.skep.domain.cluster.layout.RecoveryOrder;
import io.skep.domain.cluster.layout.Zones;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.port.out.LogException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/// A file beside the logs that says whose they are, and which partitions must be there.
///
/// A broker that lost a log and came back with an empty one would vote as if it had never promised
/// anything, and entries that were acknowledged could be lost. Ratis creates a missing log without
/// a word; so this file remembers. If the file is lost with the logs, other brokers remember: see
/// [io.skep.domain.cluster.admission.Applicant].
public final class BrokerMarker implements AutoCloseable {
  private static final String FORMAT = "1";

  /// With a layout. A version that knows of none would look for other partitions than there are.
  private static final String WITH_LAYOUT = "2";

  /// With or without a layout, once all brokers have been upgraded. Earlier releases refuse it.
  private static final String UPGRADED = "3";

  private static final String FILE = "broker.properties";
  private static final String LAYOUT = "layout";
  private static final String DROPPED = "dropped.";
  private static final String PARTITION = "partition.";
  private static final String PARTITIONS = "partitions";
  private static final String DATA = "data";
  private static final String ADMITTED = "admitted";
  private static final String SEEN = "seen.";
  private static final String MEMBER = "member.";
  private static final String ORDER = "recoveryOrder";
  private static final String REMOVED = "removedByRecovery";

  private final Path file;
  private final Map<String, String> identity;
  private final Map<Integer, UUID> partitions = new TreeMap<>();
  private final Map<Integer, UUID> seen = new TreeMap<>();
  private final Map<Integer, UUID> dropped = new TreeMap<>();

  /// The partitions in which this broker may have voted, also with a directory that is lost.
  private final Set<Integer> memberOf = new TreeSet<>();

  /// Those of them whose log is missing or incomplete.
  private final Set<Integer> catchingUp = new TreeSet<>();

  private volatile Runnable onCaughtUp = () -> {};
  private final FileChannel lockFile;
  private UUID data = UUID.randomUUID();
  private boolean admitted;
  private boolean isUpgraded;

  /// Whether an older release wrote the file, without [#memberOf].
  private boolean isOutdated;

  /// `null` as long as the cluster is as it is configured.
  private ClusterLayout layout;

  /// From the order of a forced recovery until the logs follow its layout; else `null`.
  private volatile RecoveryOrder order;

  /// The ID of the forced recovery that has removed this broker, 0 if none has.
  private long removedBy;

  private BrokerMarker(Path file, Map<String, String> identity, FileChannel lockFile) {
    this.file = file;
    this.identity = identity;
    this.lockFile = lockFile;
  }

  /// Takes possession of a directory of logs, which is created if need be. No other process can
  /// until [#close].
  ///
  /// @throws LogException if it belongs to another broker or cluster, or a process uses it
  public static BrokerMarker claim(Path directory, InternalApiSettings settings) {
    return claim(directory, settings, false);
  }

  /// The same.
  ///
  /// @param isGated whether even the only broker of a cluster has to wait for [#admit]
  public static BrokerMarker claim(Path directory, InternalApiSettings settings, boolean isGated) {
    try {
      OwnerOnly.createDirectories(Disk.REAL, directory);
      var marker =
          new BrokerMarker(directory.resolve(FILE), identity(settings), MarkerFile.lock(directory));
      try {
        OwnerOnly.restrict(directory);
        marker.check(directory, isGated || settings.clusterSize() > 1);
        return marker;
      } catch (IOException | RuntimeException e) {
        marker.close();
        throw e;
      }
    } catch (IOException e) {
      throw new LogException(
          "Expected to read and write '%s', but: %s. Check the data directory's disk and permissions"
              .formatted(directory, e),
          e);
    }
  }

  /// Whether a directory of logs is missing, or of a broker that has never been admitted.
  ///
  /// @throws LogException if it cannot be read
  public static boolean isUnused(Path directory) {
    try {
      return MarkerFile.isUnused(directory.resolve(FILE), ADMITTED, directory.resolve(PARTITIONS));
    } catch (IOException e) {
      throw new LogException(
          "Expected to read '%s', but: %s. Check the data directory's disk and permissions"
              .formatted(directory, e),
          e);
    }
  }

  /// The directories of the partitions in a directory of logs, by partition ID. Locks nothing.
  ///
  /// @throws IOException if it is not a broker's directory of logs, or cannot be read
  public static SortedMap<Integer, Path> logsIn(Path directory) throws IOException {
    var groups = new TreeMap<Integer, UUID>();
    MarkerFile.readIds(MarkerFile.read(directory.resolve(FILE)), PARTITION, groups);
    var logs = new TreeMap<Integer, Path>();
    groups.forEach(
        (id, group) -> logs.put(id, directory.resolve(PARTITIONS).resolve(group.toString())));
    return logs;
  }

  /// Deletes a directory of logs.
  ///
  /// @throws LogException if a process uses it
  public static void delete(Path directory) throws IOException {
    try (var _ = MarkerFile.lock(directory)) {
      Directories.deleteAll(directory);
    }
  }

  private static Map<String, String> identity(InternalApiSettings settings) {
    return new TreeMap<>(
        Map.of(
            "cluster", settings.clusterName(),
            "nodeId", Integer.toString(settings.nodeId()),
            "clusterSize", Integer.toString(settings.clusterSize()),
            "partitionsCount", Integer.toString(settings.partitionCount()),
            "replicationFactor", Integer.toString(settings.replicationFactor()),
            "distribution", settings.distribution()));
  }

  /// @param shared whether there are other brokers
  private void check(Path directory, boolean shared) throws IOException {
    if (!Files.exists(file)) {
      try (var entries = Files.list(partitionsIn(directory))) {
        if (entries.findAny().isPresent()) {
          throw new LogException(
              "Expected '%s' beside the logs in '%s', but it is not there. Restore the whole directory, or empty it if this broker never joined the cluster"
                  .formatted(file, directory),
              null);
        }
      }
      admitted = !shared;
      save();
      return;
    }
    var found = MarkerFile.read(file);
    String format = found.getProperty("format");
    isUpgraded = UPGRADED.equals(format);
    if (WITH_LAYOUT.equals(format) || (isUpgraded && found.containsKey(LAYOUT))) {
      layout = MarkerFile.decode(file, found.getProperty(LAYOUT, ""), ClusterLayout::read);
    } else if (!isUpgraded && !FORMAT.equals(format)) {
      throw new LogException(
          "Expected format %s to %s in '%s', but it is '%s': a newer version wrote it. Start that version"
              .formatted(FORMAT, UPGRADED, file, format),
          null);
    }
    readRecovery(found);
    // Markers of before there was a choice say nothing of it.
    found.putIfAbsent("distribution", InternalApiSettings.ROUND_ROBIN);
    found.computeIfPresent("distribution", (_, text) -> PlainDigits.of((String) text));
    boolean isChanged =
        layout != null
            && (layout.version() > ClusterLayout.FIRST_VERSION || !layout.zones().isEmpty());
    for (String key : isChanged ? List.of("cluster", "nodeId") : identity.keySet())
      // A restored cluster has the partitions of its backup, whatever is configured.
      if (!key.equals("partitionsCount") || layout == null || layout.founding().backupId() == 0)
        compare(key, identity.get(key), found.getProperty(key));
    MarkerFile.readIds(found, PARTITION, partitions);
    MarkerFile.readIds(found, DROPPED, dropped);
    MarkerFile.readIds(found, SEEN, seen);
    for (String key : found.stringPropertyNames())
      if (key.startsWith(MEMBER)) memberOf.add(Integer.valueOf(key.substring(MEMBER.length())));
    memberOf.addAll(partitions.keySet());
    for (int id : memberOf) {
      Path log = logOf(groupOf(id));
      if (!hasLog(log) || CatchUpMark.isIn(log)) catchingUp.add(id);
    }
    checkData(found);
  }

  private void readRecovery(Properties found) throws IOException {
    if (found.containsKey(REMOVED))
      throw new LogException(
          "Expected a member of the cluster, but '%s' says that a forced recovery has removed this broker. Its files are kept, and may have commands that the cluster has lost. To add the broker again, move its data directory away and run 'skep cluster scale --add'. See docs/operate/disaster-recovery.md"
              .formatted(file),
          null);
    if (!found.containsKey(ORDER)) return;
    order =
        MarkerFile.decode(
            file,
            found.getProperty(ORDER),
            bytes -> RecordForm.of(RecoveryOrder.class).read(new StateReader(bytes)));
  }

  private static boolean hasLog(Path log) {
    return Files.exists(log.resolve("current").resolve("raft-meta"));
  }

  private void checkData(Properties found) throws IOException {
    // Markers of before there were ids are of brokers that have taken part.
    admitted = Boolean.parseBoolean(found.getProperty(ADMITTED, "true"));
    if (found.containsKey(DATA)) data = UUID.fromString(found.getProperty(DATA));
    boolean hasMembers = memberOf.stream().allMatch(id -> found.containsKey(MEMBER + id));
    if (!found.containsKey(DATA)) save();
    else isOutdated = !hasMembers;
  }

  private void compare(String key, String expected, String found) {
    if (expected.equals(found)) return;
    if (key.equals("nodeId") && layout != null && !layout.zones().isEmpty())
      throw otherBroker(found);
    throw new LogException(
        "Expected the logs of a broker with %s '%s', but '%s' says they are of one with '%s'. Correct the configuration, or give this broker another data directory"
            .formatted(key, expected, file, found),
        null);
  }

  private LogException otherBroker(String nodeId) {
    int id = Integer.parseInt(nodeId);
    return new LogException(
        "Expected the logs of this broker, but '%s' says they are of broker %s. Configure it with %s, or give this broker another data directory"
            .formatted(
                file,
                Zones.of(layout).brokerId(id),
                BrokerId.isZoned(id)
                    ? "that zone and index"
                    : "nodeId %d and without a zone, as before the cluster had zones"
                        .formatted(id)),
        null);
  }

  /// The id of a partition's group. What is there already keeps the id that it was made with, which
  /// up to version 0.1.0 depended on the user's language.
  public synchronized UUID groupOf(int partitionId) {
    UUID known = partitions.get(partitionId);
    if (known != null) return known;
    String cluster = identity.get("cluster");
    PartitionLayout partition = layout == null ? null : layout.partition(partitionId);
    if (partition != null && !partition.logId().isEmpty())
      return UUID.fromString(partition.logId());
    // Replicas of a deleted partition with the same id must not find this one.
    long base = baseOf(partitionId);
    return RaftNames.groupId(base == 0 ? cluster : cluster + "/" + base, partitionId);
  }

  /// See [PartitionLayout#base].
  public synchronized long baseOf(int partitionId) {
    PartitionLayout partition = layout == null ? null : layout.partition(partitionId);
    return partition == null ? 0 : partition.base();
  }

  /// The layout that the logs follow, `null` if it is the configured one.
  public synchronized ClusterLayout layout() {
    return layout;
  }

  /// See [io.skep.port.out.Layouts#keep]. The broker is admitted by it.
  public synchronized void keep(ClusterLayout next) {
    // Following it would delete replicas that may be the only copies.
    if (!mayFollow(next) || (order != null && order.isPendingIn(next)))
      throw new LogException(
          "Expected a layout of this broker's history, but it is of forced recovery %d"
              .formatted(Recovery.idOf(next)),
          null);
    int self = Integer.parseInt(identity.get("nodeId"));
    for (int id : List.copyOf(partitions.keySet())) {
      boolean stays = next.holders(id).contains(self) && next.partition(id).base() == baseOf(id);
      if (stays) continue;
      dropped.put(id, partitions.remove(id));
      memberOf.remove(id);
    }
    memberOf.removeIf(id -> !next.holders(id).contains(self));
    catchingUp.retainAll(memberOf);
    layout = next;
    admit();
  }

  /// Whether a layout is of this broker's history, or of a recovery that has kept this broker. One
  /// without replicas follows any recovery of its history.
  public synchronized boolean mayFollow(ClusterLayout next) {
    long own = Recovery.idOf(layout);
    long other = Recovery.idOf(next);
    if (other == own) return true;
    if (!Recovery.supersedes(next, own)) return false;
    if (partitions.isEmpty()) return true;
    if (order == null) return false;
    return other == order.id()
        || (order.superseded().contains(other)
            && next.brokers().contains(Integer.valueOf(identity.get("nodeId"))));
  }

  /// The order of a forced recovery that the logs do not follow yet, `null` if there is none. Does
  /// not wait for the disk.
  public RecoveryOrder order() {
    return order;
  }

  /// Stores the order of a forced recovery, or `null` once the logs follow its layout.
  public synchronized void order(RecoveryOrder next) {
    RecoveryOrder before = order;
    order = next;
    try {
      persist();
    } catch (LogException e) {
      order = before;
      throw e;
    }
  }

  /// From now on the broker refuses to start with this directory.
  public synchronized void removedBy(long recoveryId) {
    removedBy = recoveryId;
    persist();
  }

  /// From now on, an earlier release refuses this directory before it changes a file.
  public synchronized void excludeEarlierReleases() {
    if (isUpgraded) return;
    isUpgraded = true;
    try {
      persist();
    } catch (LogException e) {
      isUpgraded = false;
      throw e;
    }
  }

  /// The partitions whose logs must be here.
  public synchronized List<Integer> held() {
    return List.copyOf(partitions.keySet());
  }

  /// See [#beginCatchUp].
  public synchronized boolean isCatchingUp(int partitionId) {
    return catchingUp.contains(partitionId);
  }

  public synchronized boolean holds(int partitionId) {
    return partitions.containsKey(partitionId);
  }

  /// The groups of partitions whose files are to be deleted.
  public synchronized Map<Integer, UUID> dropped() {
    return new TreeMap<>(dropped);
  }

  /// They are.
  public synchronized void deleted(int partitionId) {
    UUID group = dropped.remove(partitionId);
    if (group != null) DamagedFiles.delete(logOf(group));
    persist();
  }

  /// Where a partition's log, votes and snapshots are.
  public Path logOf(UUID group) {
    return file.resolveSibling(PARTITIONS).resolve(group.toString());
  }

  /// Where Ratis keeps a directory for each partition.
  public static Path partitionsIn(Path directory) throws IOException {
    return Files.createDirectories(directory.resolve(PARTITIONS));
  }

  /// To be asked before a partition is opened.
  ///
  /// @throws LogException if this broker has held the partition before and its log is gone
  public synchronized void expectLog(int partitionId, UUID group) {
    if (!partitions.containsKey(partitionId)) return;
    Path log = logOf(group);
    if (hasLog(log) || CatchUpMark.isIn(log)) return;
    throw new LogException(
        ("Expected the log of partition %d in '%s', because this broker was a replica of it, but it is not there. Restore it; or, if the partition's other replicas are complete, delete the line '%s' from '%s', and the broker fetches it from them")
            .formatted(partitionId, log, PARTITION + partitionId, file),
        null);
  }

  /// From now on the partition's log must be there. To be called before anything in it is
  /// acknowledged.
  public synchronized void remember(int partitionId, UUID group) {
    memberOf.add(partitionId);
    if (!group.equals(partitions.put(partitionId, group)) || isOutdated) persist();
    isOutdated = false;
  }

  /// Has the replicas of these partitions catch up before they vote. To be called before [#admit]
  /// or [#keep], which store it.
  public synchronized void expectCatchUp(Collection<Integer> partitionIds) {
    memberOf.addAll(partitionIds);
    catchingUp.addAll(partitionIds);
  }

  /// To be called before a replicated log is opened.
  ///
  /// @return whether the replica has no vote until [#caughtUp], also after a restart
  public synchronized boolean beginCatchUp(int partitionId) {
    if (!catchingUp.contains(partitionId)) return false;
    CatchUpMark.put(logOf(groupOf(partitionId)));
    return true;
  }

  /// Makes a closed replica start empty, and catch up before it votes.
  public void setAside(int partitionId) {
    synchronized (this) {
      catchingUp.add(partitionId);
      DamagedFiles.setAside(logOf(groupOf(partitionId)));
    }
    onCaughtUp.run();
  }

  /// From now on the replica votes.
  public void caughtUp(int partitionId) {
    synchronized (this) {
      if (!catchingUp.contains(partitionId)) return;
      DamagedFiles.delete(logOf(groupOf(partitionId)));
      CatchUpMark.remove(logOf(groupOf(partitionId)));
      catchingUp.remove(partitionId);
    }
    onCaughtUp.run();
  }

  /// @param action called when [#claim] may have changed by [#caughtUp] or [#setAside]
  public void onCaughtUp(Runnable action) {
    onCaughtUp = action;
  }

  /// See [DataClaim#asFirst]. To be called before [#admit] or [#keep], which store it.
  public synchronized void markAsFirst() {
    data = DataClaim.asFirst(data);
  }

  /// See [DataClaim#asRestored]. To be called before [#keep], which stores it.
  public synchronized void markAsRestored(int point) {
    data = DataClaim.asRestored(data, point);
  }

  /// Whether this broker may open its partitions.
  public synchronized boolean isAdmitted() {
    return admitted;
  }

  /// From now on it may.
  public synchronized void admit() {
    admitted = true;
    persist();
  }

  /// Remembers which directory another broker has.
  ///
  /// @return what was remembered before, `null` if nothing was
  public synchronized UUID see(int nodeId, UUID id) {
    UUID before = seen.put(nodeId, id);
    if (!id.equals(before)) persist();
    return before;
  }

  /// What others are to be told.
  public synchronized DataClaim claim() {
    return new DataClaim(data, admitted && catchingUp.isEmpty(), seen);
  }

  private void persist() {
    try {
      save();
    } catch (IOException e) {
      throw new LogException(
          "Expected to write '%s', but: %s. Check the disk".formatted(file, e), e);
    }
  }

  private void save() throws IOException {
    var text = new StringBuilder("# Whose logs lie here. Written by the broker.\n");
    String earlier = layout == null ? FORMAT : WITH_LAYOUT;
    text.append("format=").append(isUpgraded ? UPGRADED : earlier).append('\n');
    identity.forEach(
        (key, value) ->
            text.append(key).append('=').append(MarkerFile.escaped(value)).append('\n'));
    MarkerFile.writeIds(text, PARTITION, partitions);
    MarkerFile.writeIds(text, DROPPED, dropped);
    for (int id : memberOf) text.append(MEMBER).append(id).append("=true\n");
    text.append(DATA).append('=').append(data).append('\n');
    text.append(ADMITTED).append('=').append(admitted).append('\n');
    MarkerFile.writeIds(text, SEEN, seen);
    if (order != null)
      MarkerFile.writeBytes(text, ORDER, RecordForm.of(RecoveryOrder.class).toBytes(order));
    if (removedBy != 0) text.append(REMOVED).append('=').append(removedBy).append('\n');
    if (layout != null) MarkerFile.writeBytes(text, LAYOUT, layout.toBytes());
    DurableFiles.write(file, text.toString().getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public void close() {
    try {
      lockFile.close();
    } catch (IOException e) {
      throw new LogException("Expected to release '%s', but: %s".formatted(file, e), e);
    }
  }
}
