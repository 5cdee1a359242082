package io.skep.adapter.backup;

import io.skep.adapter.backup.BackupJson.Beginning;
import io.skep.adapter.backup.ObjectStore.Stamp;
import io.skep.adapter.backup.PartitionManifest.StoredFile;
import io.skep.disk.Checksums;
import io.skep.port.out.backup.BackupStore.Source;
import io.skep.port.out.backup.DamagedFileException;
import io.skep.port.out.backup.PartitionCopy;
import io.skep.port.out.backup.PartitionCopy.CopiedFile;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores one partition's part of a backup. It writes only while the backup is the one that it has
/// begun with, and deletes only files that it has written.
final class PartUpload {
  private static final Logger LOG = LoggerFactory.getLogger(PartUpload.class);

  private final Descriptions descriptions;
  private final ObjectStore objects;
  private final long backupId;
  private final Beginning beginning;
  private final PartitionManifest begun;
  private final String directory;
  private final List<String> written = new ArrayList<>();

  PartUpload(
      Descriptions descriptions, long backupId, Beginning beginning, PartitionManifest begun) {
    this.descriptions = descriptions;
    this.objects = descriptions.objects();
    this.backupId = backupId;
    this.beginning = beginning;
    this.begun = begun;
    this.directory = Descriptions.directory(backupId, begun.partitionId());
  }

  /// @param transfers is held while files are sent
  void run(Source source, Lock transfers) throws IOException {
    try {
      write(storeFiles(source, transfers));
    } catch (IOException | RuntimeException e) {
      fail(e);
      throw e;
    }
  }

  private PartitionManifest storeFiles(Source source, Lock transfers) throws IOException {
    try (var _ = new Heartbeat(() -> write(begun.going(now())));
        PartitionCopy copy = source.copy()) {
      // Files without a manifest count as damage.
      write(begun.going(now()));
      transfers.lock();
      try {
        return begun.completed(copy.snapshot(), copy.group(), copy.term(), transfer(copy), now());
      } finally {
        transfers.unlock();
      }
    }
  }

  private List<StoredFile> transfer(PartitionCopy copy) throws IOException {
    EarlierPart earlier = EarlierPart.find(descriptions, backupId, begun);
    var files = new ArrayList<StoredFile>();
    for (CopiedFile file : copy.files()) {
      String sum = HexFormat.of().toHexDigits(file.checksum());
      var described = new StoredFile(file.name(), file.bytes(), file.summed(), sum, true, null);
      String name = directory + file.name();
      requireBackup();
      written.add(name);
      boolean isReused = earlier != null && earlier.copy(described, name);
      if (!isReused) upload(file, name);
      files.add(described.asNew(!isReused));
    }
    if (earlier != null) earlier.recordDamage();
    Map<String, Stamp> stamps = objects.stamps(directory);
    return files.stream().map(file -> file.stamped(stamps.get(file.name()))).toList();
  }

  private void upload(CopiedFile file, String name) throws IOException {
    // Otherwise a damaged file would be noticed when it is needed.
    if (Checksums.of(file.path(), file.summed()) != file.checksum())
      throw new DamagedFileException(file.name());
    try {
      objects.upload(file.path(), name);
    } catch (IOException e) {
      throw new IOException(
          "Expected the backup store to accept %s, but: %s"
              .formatted(objects.locate(name), e.getMessage()),
          e);
    }
  }

  private void requireBackup() throws IOException {
    if (!descriptions.stillHas(backupId, beginning))
      throw new IOException("The backup was deleted while it was in progress");
  }

  private boolean isCompleted() throws IOException {
    PartitionManifest stored = descriptions.part(backupId, begun.partitionId());
    return stored != null && stored.wasCompleted();
  }

  private synchronized void write(PartitionManifest part) throws IOException {
    requireBackup();
    if (isCompleted()) throw new IOException("Another broker has stored the partition meanwhile");
    descriptions.write(backupId, part);
  }

  /// Records the failure in the store, where the operator looks for it.
  private void fail(Exception failure) {
    try {
      Beginning current = descriptions.beginning(backupId);
      // The names belong to another backup now, or the last write has succeeded after all.
      if ((current != null && !beginning.isSameAs(current)) || isCompleted()) return;
      // The store may be full: what the part has taken of it makes room for the reason.
      discardWritten();
      String manifest = Descriptions.manifestName(backupId, begun.partitionId());
      if (current == null) {
        objects.discard(manifest);
        return;
      }
      String reason = failure.getMessage() == null ? failure.toString() : failure.getMessage();
      try {
        descriptions.write(backupId, begun.failed(reason, now()));
      } catch (IOException _) {
        objects.discard(manifest);
        descriptions.write(backupId, begun.failed(reason, now()));
      }
    } catch (IOException | RuntimeException e) {
      failure.addSuppressed(e);
    }
  }

  private void discardWritten() {
    try {
      for (String name : written) objects.discard(name);
    } catch (IOException e) {
      LOG.warn("Expected to delete the files of a failed backup, but: {}", e.getMessage());
    }
  }

  private Instant now() {
    return descriptions.clock().instant();
  }
}
