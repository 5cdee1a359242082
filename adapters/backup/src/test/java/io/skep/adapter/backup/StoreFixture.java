package io.skep.adapter.backup;

import io.skep.disk.Checksums;
import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.port.out.backup.LogEntry;
import io.skep.port.out.backup.PartitionCopy.CopiedFile;
import io.skep.port.out.backup.ShippedEntry;
import io.skep.port.out.backup.ShippedHead;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/// A store of either kind with backups of one partition, and ways to damage it.
final class StoreFixture implements AutoCloseable {
  static final ClusterIdentity OURS = cluster("00000000000000aa");
  static final ClusterIdentity THEIRS = cluster("00000000000000bb");
  static final ShippedHead HEAD =
      new ShippedHead(new ShippedHead.Start(0, 5, List.of()), true, 0, 5, 30_000, 0);

  enum Kind {
    DIRECTORY,
    S3,
    S3_WITH_SHARED_FILES
  }

  final Path base;
  final FakeS3 service;
  final ObjectStore objects;
  final StoredBackups backups;
  private final Path local;

  StoreFixture(Kind kind, Path directory) throws IOException {
    base = directory.resolve("store");
    local = Files.createDirectories(directory.resolve("local"));
    service = kind != Kind.DIRECTORY ? new FakeS3() : null;
    objects =
        service != null
            ? new S3Store(
                new BackupSettings.S3(
                    "backups",
                    service.address(),
                    "eu-west-1",
                    "name",
                    "key",
                    true,
                    "",
                    Duration.ofMinutes(1)))
            : new DirectoryStore(base);
    backups = over(objects, kind == Kind.S3_WITH_SHARED_FILES);
  }

  static StoredBackups over(ObjectStore objects) {
    return over(objects, false);
  }

  private static StoredBackups over(ObjectStore objects, boolean sharesFiles) {
    var settings = new BackupSettings(BackupSettings.Kind.NONE, null, null, 0, "1");
    return new StoredBackups(settings, InstantSource.system(), objects, sharesFiles);
  }

  private static ClusterIdentity cluster(String id) {
    return new ClusterIdentity(id, "", id, 0, 1_000, 0);
  }

  static List<ShippedEntry> entry(long index) {
    return List.of(
        new ShippedEntry(new LogEntry(index, 1, new byte[] {1}), 6, true, List.of(), List.of()));
  }

  /// Its content is its name.
  CopiedFile file(String name) throws IOException {
    Path file = Files.writeString(local.resolve(name.replace('/', '_')), name);
    long bytes = Files.size(file);
    return new CopiedFile(name, file, bytes, bytes, Checksums.of(file, bytes));
  }

  void take(long backupId, String... names) throws IOException {
    var files = new CopiedFile[names.length];
    for (int i = 0; i < files.length; i++) files[i] = file(names[i]);
    backups.begin(backupId, 1, null, OURS, false);
    backups.store(backupId, 1, 0, 100, () -> StoredBackupsTest.copyOf(files));
  }

  /// The name in the store of a backup's file.
  String located(long backupId, String name) throws IOException {
    return backups
        .partition(backupId, 1)
        .wholeFiles()
        .get(name)
        .getFirst()
        .location(Descriptions.directory(backupId, 1));
  }

  /// Changes a file in place, so that its hard links change too.
  ///
  /// @param isSilent whether its stamp stays, as when a disk decays
  void overwrite(String name, byte[] content, boolean isSilent) throws IOException {
    if (service != null) {
      service.overwrite(name, content, isSilent);
      return;
    }
    FileTime time = Files.getLastModifiedTime(base.resolve(name));
    Files.write(base.resolve(name), content);
    Files.setLastModifiedTime(
        base.resolve(name), isSilent ? time : FileTime.from(time.toInstant().plusSeconds(1)));
  }

  void flip(String name, boolean isSilent) throws IOException {
    byte[] content = objects.read(name);
    content[content.length / 2] ^= 1;
    overwrite(name, content, isSilent);
  }

  @Override
  public void close() {
    if (service != null) service.close();
  }
}
