package io.skep.adapter.backup;

import io.skep.adapter.backup.ObjectStore.Stamp;
import io.skep.adapter.backup.PartitionManifest.StoredFile;
import io.skep.port.out.backup.DamagedBackupException;
import java.io.IOException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The objects that several backups use, and their deletion (ADR 102):
///
///     shared/partition-P/UPLOAD/NAME      an object, under the upload that stored it
///     ID/partition-P/uses-UPLOAD.json     a claim: the objects that an upload uses
///
/// There are no locks and no timeouts. An upload writes its claim before it stores an object. It
/// uses another upload's object only if an earlier backup still has it after the claim is written.
/// So an object that no backup uses is never used again, and anyone can delete it at any time.
record SharedFiles(ObjectStore objects) {
  private static final Logger LOG = LoggerFactory.getLogger(SharedFiles.class);

  private static final String DIRECTORY = "shared/";
  private static final Pattern OBJECT =
      Pattern.compile("shared/partition-(\\d{1,9})/([1-9]\\d{0,18})-[0-9a-f]{12}/.*[^/]");
  private static final Pattern CLAIM = Pattern.compile("uses-.+\\.json");
  private static final int ATTEMPTS = 3;

  /// @param objects their full names in the store
  record Claim(int format, List<String> objects) {}

  static String directory(int partitionId) {
    return DIRECTORY + "partition-" + partitionId + "/";
  }

  /// A name that no other upload has, not even one into a backup with the same ID.
  static String newUpload(long backupId) {
    return backupId + "-" + UUID.randomUUID().toString().substring(24);
  }

  static String claimName(long backupId, int partitionId, String upload) {
    return Descriptions.directory(backupId, partitionId) + "uses-" + upload + ".json";
  }

  /// Whether a manifest of the partition may refer to this name.
  static boolean isObjectOf(int partitionId, String name) {
    return OBJECT.matcher(name).matches()
        && name.startsWith(directory(partitionId))
        && !name.contains("/../");
  }

  void claim(String claimName, List<StoredFile> files) throws IOException {
    objects.write(claimName, BackupJson.write(new Claim(BackupJson.FORMAT, objectsOf(files))));
  }

  /// The stamps of a part's files, by their names. A missing file has none.
  Map<String, Stamp> stamps(int partitionId, List<StoredFile> files) throws IOException {
    String directory = directory(partitionId);
    Map<String, Stamp> all = objects.stamps(directory);
    var stamps = new HashMap<String, Stamp>();
    for (StoredFile file : files) {
      String object = file.object();
      Stamp stamp = object == null ? null : all.get(object.substring(directory.length()));
      if (stamp != null) stamps.put(file.name(), new Stamp(stamp.version(), object));
    }
    return stamps;
  }

  private static List<String> objectsOf(List<StoredFile> files) {
    return files.stream().map(StoredFile::object).filter(Objects::nonNull).toList();
  }

  /// Deletes the objects that no backup uses.
  void collect() throws IOException {
    // Before the claims are read: an object that is stored later may have a claim that comes later.
    var unused = new Candidates();
    for (String name : objects.stamps(DIRECTORY).keySet()) unused.add(DIRECTORY + name);
    if (unused.isEmpty()) return;
    removeUsed(unused);
    for (TreeMap<String, Long> partition : unused.byPartition.values())
      for (String name : partition.keySet()) objects.discard(name);
  }

  /// Objects pass only from lower IDs to higher ones. In ascending order, one of two backups is
  /// thus seen with the object, even if the first is deleted meanwhile. A backup that begins during
  /// the search has not been read in that order, so the search starts again.
  private void removeUsed(Candidates unused) throws IOException {
    var descriptions = new Descriptions(objects, InstantSource.system());
    List<Long> ids = descriptions.ids();
    for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
      for (long id : ids)
        for (var partition : unused.byPartition.entrySet())
          if (partition.getValue().values().stream().anyMatch(storedBy -> storedBy <= id))
            removeUsed(descriptions, id, partition.getKey(), partition.getValue());
      Set<Long> searched = Set.copyOf(ids);
      ids = descriptions.ids();
      if (unused.isEmpty() || searched.containsAll(ids)) return;
    }
    throw new IOException(
        "new backups kept beginning during the search for unused files in "
            + objects.locate(DIRECTORY));
  }

  /// The manifest and the claim each protect the objects if the other is lost.
  private void removeUsed(
      Descriptions descriptions, long backupId, int partitionId, TreeMap<String, Long> unused)
      throws IOException {
    String knownClaim = "";
    DamagedBackupException damage = null;
    try {
      PartitionManifest part = descriptions.part(backupId, partitionId);
      String upload = part == null ? null : part.upload();
      if (part != null) objectsOf(part.files()).forEach(unused::remove);
      if (upload != null) knownClaim = claimName(backupId, partitionId, upload);
    } catch (DamagedBackupException e) {
      damage = e;
    }
    String directory = Descriptions.directory(backupId, partitionId);
    try {
      for (String name : objects.list(directory)) {
        if (!CLAIM.matcher(name).matches() || knownClaim.equals(directory + name)) continue;
        Claim claim = readClaim(directory + name);
        if (claim == null) continue;
        claim.objects().forEach(unused::remove);
        damage = null;
      }
    } catch (DamagedBackupException e) {
      damage = e;
    }
    if (damage != null && unused.values().removeIf(storedBy -> storedBy <= backupId))
      LOG.warn(
          "{}. Keeping all files that backup {} may use, until it is deleted",
          damage.getMessage(),
          backupId);
  }

  private @Nullable Claim readClaim(String name) throws IOException {
    byte[] content = objects.read(name);
    if (content == null) return null;
    Claim claim = BackupJson.read(content, Claim.class, objects.locate(name));
    if (claim.objects() == null || claim.objects().contains(null))
      throw BackupJson.damaged(objects.locate(name), "a field is missing");
    return claim;
  }

  /// The objects for which no use has been found yet.
  private static final class Candidates {
    /// For each object, the ID of the backup that stored it.
    final TreeMap<Integer, TreeMap<String, Long>> byPartition = new TreeMap<>();

    /// Leaves out a name that this release would not have given.
    void add(String name) {
      Matcher object = OBJECT.matcher(name);
      if (!object.matches()) return;
      byPartition
          .computeIfAbsent(Integer.valueOf(object.group(1)), _ -> new TreeMap<>())
          .put(name, Long.parseUnsignedLong(object.group(2)));
    }

    boolean isEmpty() {
      return byPartition.values().stream().allMatch(TreeMap::isEmpty);
    }
  }
}
