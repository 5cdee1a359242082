package io.skep.adapter.backup;

import io.skep.adapter.backup.BackupJson.Beginning;
import io.skep.adapter.backup.ObjectStore.Stamp;
import io.skep.adapter.backup.PartitionManifest.StoredFile;
import io.skep.port.out.backup.BackupStore.Source;
import io.skep.port.out.backup.PartitionCopy;
import io.skep.port.out.backup.PartitionCopy.CopiedFile;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores one partition's part of a backup. It writes only while the backup is the one that it has
/// begun with, and deletes only files that it has written or that no backup uses.
final class PartUpload {
  private static final Logger LOG = LoggerFactory.getLogger(PartUpload.class);

  private final Descriptions descriptions;
  private final ObjectStore objects;
  private final long backupId;
  private final Beginning beginning;
  private final PartitionManifest begun;
  private final String directory;
  private final boolean sharesFiles;

  /// The files in the part's own directory.
  private final List<String> written = new ArrayList<>();

  /// `null` unless the part uses [SharedFiles].
  private @Nullable String upload;

  PartUpload(
      Descriptions descriptions,
      long backupId,
      Beginning beginning,
      PartitionManifest begun,
      boolean sharesFiles) {
    this.sharesFiles = sharesFiles;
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
        List<StoredFile> files = transfer(copy);
        return begun.completed(copy.snapshot(), copy.group(), copy.term(), files, upload, now());
      } finally {
        transfers.unlock();
      }
    }
  }

  private List<StoredFile> transfer(PartitionCopy copy) throws IOException {
    EarlierPart earlier = EarlierPart.find(descriptions, backupId, begun);
    boolean shares = sharesFiles && begun.cluster() != null;
    List<StoredFile> files = shares ? share(copy, earlier) : copyAll(copy, earlier);
    if (earlier != null) earlier.recordDamage();
    return files;
  }

  private List<StoredFile> copyAll(PartitionCopy copy, @Nullable EarlierPart earlier)
      throws IOException {
    var files = new ArrayList<StoredFile>();
    for (CopiedFile file : copy.files()) {
      LocalFile local = LocalFile.whole(file);
      written.add(directory + file.name());
      files.add(send(local, local.described(), earlier));
    }
    Map<String, Stamp> stamps = objects.stamps(directory);
    return files.stream().map(file -> file.stamped(stamps.get(file.name()))).toList();
  }

  private List<StoredFile> share(PartitionCopy copy, @Nullable EarlierPart earlier)
      throws IOException {
    var locals = new ArrayList<LocalFile>();
    for (CopiedFile file : copy.files()) locals.addAll(LocalFile.pieces(file));
    String name = SharedFiles.newUpload(backupId);
    upload = name;
    written.add(SharedFiles.claimName(backupId, begun.partitionId(), name));
    EarlierPart base = earlier != null && earlier.isShareable() ? earlier : null;
    List<StoredFile> files = claim(name, locals, base);
    // A deletion that began before the claim was written may not have seen it.
    if (base != null && !base.isCurrent()) files = claim(name, locals, null);
    for (int i = 0; i < files.size(); i++)
      if (files.get(i).isNew()) files.set(i, send(locals.get(i), files.get(i), earlier));
    Map<String, Stamp> stamps = new SharedFiles(objects).stamps(begun.partitionId(), files);
    for (StoredFile file : files)
      if (!stamps.containsKey(file.name()))
        throw new IOException(descriptions.missing(file.location(directory)));
    // A reference keeps the stamp with which it was found intact.
    files.replaceAll(file -> file.stamp() == null ? file.stamped(stamps.get(file.name())) : file);
    return files;
  }

  /// Chooses an object for each file: one of the earlier part, or a new one.
  private List<StoredFile> claim(String name, List<LocalFile> locals, @Nullable EarlierPart base)
      throws IOException {
    String parent = SharedFiles.directory(begun.partitionId()) + name + "/";
    var files = new ArrayList<StoredFile>();
    for (LocalFile local : locals) {
      StoredFile wanted = local.described();
      StoredFile reference = base == null ? null : base.refer(wanted);
      files.add(reference == null ? wanted.sharedAs(parent + wanted.name()) : reference);
    }
    requireBackup();
    new SharedFiles(objects)
        .claim(SharedFiles.claimName(backupId, begun.partitionId(), name), files);
    return files;
  }

  private StoredFile send(LocalFile local, StoredFile file, @Nullable EarlierPart earlier)
      throws IOException {
    requireBackup();
    String name = file.location(directory);
    boolean isCopied = earlier != null && earlier.copy(file, name);
    if (!isCopied) local.upload(objects, name);
    return file.asNew(!isCopied);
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
      if (upload != null) new SharedFiles(objects).collect();
    } catch (IOException e) {
      LOG.warn("Could not delete the files of a failed backup: {}", e.getMessage());
    }
  }

  private Instant now() {
    return descriptions.clock().instant();
  }
}
