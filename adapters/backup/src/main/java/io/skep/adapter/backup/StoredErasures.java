package io.skep.adapter.backup;

import io.skep.domain.engine.admin.erasure.ErasureRecord;
import io.skep.port.out.backup.BackupSource.Erasure;
import io.skep.port.out.backup.BackupSource.FetchedErasures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The records of erasures in the backup store, one JSON file each. They outlast the backups,
/// because a copy of a backup can be put back at any time.
record StoredErasures(ObjectStore objects) {
  static final String SUFFIX = ".json";

  private static final String DIRECTORY = "erasures/";
  private static final String SKIPPED = ".skipped-";
  private static final Pattern SKIP =
      Pattern.compile("(.+)" + Pattern.quote(SKIPPED) + "(\\d{1,19})");

  /// The content of a file.
  ///
  /// @param erasedAtMs epoch milliseconds
  /// @param clusterId `null` in the records of release 0.4 and older
  record File(int format, long erasedAtMs, ErasureRecord erased, @Nullable String clusterId) {}

  void write(ErasureRecord erasure, String clusterId, Instant now) throws IOException {
    String name = DIRECTORY + now.toEpochMilli() + "-" + UUID.randomUUID() + SUFFIX;
    objects.write(
        name,
        BackupJson.write(new File(BackupJson.FORMAT, now.toEpochMilli(), erasure, clusterId)));
  }

  void recordSkip(String name, long backupId) throws IOException {
    if (name.contains("/") || objects.read(DIRECTORY + name + SUFFIX) == null)
      throw new IOException("the backup store has no erasure '%s'".formatted(name));
    objects.write(DIRECTORY + name + SKIPPED + backupId, new byte[0]);
  }

  /// The IDs of backups by the name of the erasure.
  private static Map<String, Set<Long>> skips(List<String> fileNames) {
    var skips = new HashMap<String, Set<Long>>();
    for (String fileName : fileNames) {
      Matcher skip = SKIP.matcher(fileName);
      if (skip.matches())
        skips
            .computeIfAbsent(skip.group(1), _ -> new TreeSet<>())
            .add(Long.parseUnsignedLong(skip.group(2)));
    }
    return skips;
  }

  /// Reads all of them, whatever their times say: a clock may have been wrong, and an erasure whose
  /// data the backup lacks changes nothing.
  ///
  /// @param directory gets a copy of each; `null` to only list them
  /// @param skipped the names of those to leave out
  FetchedErasures fetch(@Nullable Path directory, Set<String> skipped) throws IOException {
    var records = new ArrayList<Erasure>();
    var problems = new ArrayList<String>();
    List<String> fileNames = objects.list(DIRECTORY);
    Map<String, Set<Long>> skips = skips(fileNames);
    for (String fileName : fileNames) {
      if (!fileName.endsWith(SUFFIX)) continue;
      String name = fileName.substring(0, fileName.length() - SUFFIX.length());
      if (skipped.contains(name)) continue;
      String location = objects.locate(DIRECTORY + fileName);
      byte[] content = objects.read(DIRECTORY + fileName);
      if (content == null)
        throw new IOException(
            "Expected to read %s, which the store lists, but it was not found. Try again"
                .formatted(location));
      try {
        File file = read(content, location);
        records.add(
            new Erasure(
                name,
                Instant.ofEpochMilli(file.erasedAtMs()),
                Objects.requireNonNullElse(file.clusterId(), ""),
                file.erased().instances().size(),
                skips.getOrDefault(name, Set.of())));
      } catch (IOException e) {
        // The restore matters more than one record.
        problems.add(e.getMessage());
        continue;
      }
      if (directory != null)
        Files.write(Files.createDirectories(directory).resolve(records.size() + SUFFIX), content);
    }
    return new FetchedErasures(records, problems);
  }

  /// @param location for people
  static File read(byte[] content, String location) throws IOException {
    File file = BackupJson.read(content, File.class, location);
    ErasureRecord erased = file.erased();
    if (erased == null
        || erased.instances() == null
        || erased.decisions() == null
        || erased.messages() == null
        || erased.documentNames() == null)
      throw new IOException(
          "Expected %s to describe an erasure, but it is incomplete".formatted(location));
    return file;
  }
}
