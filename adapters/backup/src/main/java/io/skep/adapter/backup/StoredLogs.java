package io.skep.adapter.backup;

import io.skep.adapter.backup.BackupJson.Beginning;
import io.skep.adapter.backup.ShippedFormat.Owner;
import io.skep.domain.engine.admin.document.Content;
import io.skep.domain.engine.admin.document.Document;
import io.skep.port.out.backup.DamagedLogException;
import io.skep.port.out.backup.ShippedEntry;
import io.skep.port.out.backup.ShippedFile;
import io.skep.port.out.backup.ShippedHead;
import io.skep.port.out.backup.ShippedLogs;
import io.skep.port.out.document.DocumentFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Shipped logs as files in the directories of their backups:
///
///     ID/log/P/head                                where the log begins, and how far it is
///     ID/log/P/FIRST-LAST-FIRSTMS-LASTMS-NEXT.log  entries
///     ID/log/documents/NAME.PIECE                  contents of documents
final class StoredLogs implements ShippedLogs {
  /// The directory in a backup.
  static final String DIRECTORY = "log/";

  private static final String HEAD = "head";
  private static final Pattern FILE =
      Pattern.compile("(\\d{1,18})-(\\d{1,18})-(\\d{1,18})-(\\d{1,18})-(\\d{1,19})\\.log");

  /// A restore reads thousands of small files, and S3 takes tens of milliseconds for each.
  private static final int READ_AHEAD = 8;

  /// Not every service that speaks S3 replaces a file at once: a reader may get a part of it.
  private static final int HEAD_ATTEMPTS = 3;

  private static final long HEAD_PAUSE_NANOS = 100_000_000;

  private final Supplier<Descriptions> descriptions;
  private final @Nullable Pin pin;

  /// The backup that an ID stood for when a log was opened.
  ///
  /// @param beginning `null` if there was none
  private record Pin(long backupId, @Nullable Beginning beginning) {}

  StoredLogs(Supplier<Descriptions> descriptions) {
    this(descriptions, null);
  }

  private StoredLogs(Supplier<Descriptions> descriptions, @Nullable Pin pin) {
    this.descriptions = descriptions;
    this.pin = pin;
  }

  private ObjectStore objects() {
    return descriptions.get().objects();
  }

  @Override
  public ShippedLogs pinnedTo(long backupId) throws IOException {
    return new StoredLogs(descriptions, new Pin(backupId, descriptions.get().beginning(backupId)));
  }

  private static String directory(long backupId, int partitionId) {
    return backupId + "/" + DIRECTORY + partitionId + "/";
  }

  private static String name(ShippedFile file) {
    return directory(file.backupId(), file.partitionId())
        + "%d-%d-%d-%d-%d.log"
            .formatted(
                file.firstIndex(),
                file.lastIndex(),
                file.firstMs(),
                file.lastMs(),
                file.nextBackupId());
  }

  private Owner owner(long backupId, int partitionId, String name) {
    return new Owner(backupId, partitionId, objects().locate(name));
  }

  @Override
  public String locate(long backupId, int partitionId) {
    return objects().locate(directory(backupId, partitionId));
  }

  @Override
  public boolean hasBackup(long backupId) throws IOException {
    Beginning now = descriptions.get().beginning(backupId);
    if (now == null) return false;
    return pin == null || pin.backupId() != backupId || now.isSameAs(pin.beginning());
  }

  @Override
  public @Nullable ShippedHead head(long backupId, int partitionId) throws IOException {
    String name = directory(backupId, partitionId) + HEAD;
    for (int attempt = 1; ; attempt++) {
      byte[] bytes = objects().read(name);
      if (bytes == null) return null;
      try {
        return ShippedFormat.readHead(owner(backupId, partitionId, name), bytes);
      } catch (DamagedLogException e) {
        if (attempt == HEAD_ATTEMPTS) throw e;
        LockSupport.parkNanos(HEAD_PAUSE_NANOS);
      }
    }
  }

  @Override
  public List<ShippedFile> files(long backupId, int partitionId) throws IOException {
    return objects().list(directory(backupId, partitionId)).stream()
        .map(FILE::matcher)
        .filter(Matcher::matches)
        .map(
            name ->
                new ShippedFile(
                    backupId,
                    partitionId,
                    Long.parseLong(name.group(1)),
                    Long.parseLong(name.group(2)),
                    Long.parseLong(name.group(3)),
                    Long.parseLong(name.group(4)),
                    Long.parseUnsignedLong(name.group(5))))
        .sorted(Comparator.comparingLong(ShippedFile::firstIndex))
        .toList();
  }

  @Override
  public boolean write(long backupId, int partitionId, ShippedHead head) throws IOException {
    String name = directory(backupId, partitionId) + HEAD;
    if (!hasBackup(backupId)) return false;
    objects().write(name, ShippedFormat.write(owner(backupId, partitionId, name), head));
    // A head has no personal data, and the files before it are useless without it.
    return hasBackup(backupId);
  }

  @Override
  public boolean append(
      long backupId, int partitionId, List<ShippedEntry> entries, long nextBackupId)
      throws IOException {
    ShippedEntry first = entries.getFirst();
    ShippedEntry last = entries.getLast();
    String name =
        name(
            new ShippedFile(
                backupId,
                partitionId,
                first.index(),
                last.index(),
                first.timeMs(),
                last.timeMs(),
                nextBackupId));
    if (!hasBackup(backupId)) return false;
    objects().write(name, ShippedFormat.write(owner(backupId, partitionId, name), entries));
    return keeps(backupId, List.of(name));
  }

  /// Whether the backup is still there after files were written into it. If not, they are removed:
  /// a deletion begins with the backup's description, so this leaves no personal data behind.
  private boolean keeps(long backupId, List<String> written) throws IOException {
    if (hasBackup(backupId)) return true;
    for (String name : written) objects().discard(name);
    return false;
  }

  @Override
  public List<ShippedEntry> read(ShippedFile file) throws IOException {
    Owner owner = owner(file.backupId(), file.partitionId(), name(file));
    byte[] bytes = objects().read(name(file));
    if (bytes == null) throw ShippedFormat.damaged(owner, "to exist, but it is missing");
    List<ShippedEntry> entries = ShippedFormat.readEntries(owner, bytes);
    if (entries.isEmpty()
        || entries.getFirst().index() != file.firstIndex()
        || entries.getLast().index() != file.lastIndex())
      throw ShippedFormat.damaged(owner, "to have the entries in its name, but it has others");
    return entries;
  }

  @Override
  public void read(List<ShippedFile> files, Visitor visitor) throws IOException {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var ahead = new ArrayDeque<Future<List<ShippedEntry>>>();
      Iterator<ShippedFile> unread = files.iterator();
      for (ShippedFile file : files) {
        while (ahead.size() < READ_AHEAD && unread.hasNext()) {
          ShippedFile next = unread.next();
          ahead.add(threads.submit(() -> read(next)));
        }
        visitor.visit(file, Transfers.await(ahead.remove()));
      }
    }
  }

  // ---- documents

  private static String pieceName(long backupId, Content content, int piece) {
    return "%d/%sdocuments/%s.%d".formatted(backupId, DIRECTORY, content.name(), piece);
  }

  @Override
  public Set<String> documentsIn(long backupId) throws IOException {
    String parent = DocumentFiles.DIRECTORY + "/";
    PartitionManifest part = descriptions.get().part(backupId, Document.PARTITION);
    if (part == null || part.upload() == null)
      return Set.copyOf(
          objects().list(Descriptions.directory(backupId, Document.PARTITION) + parent));
    return part.files().stream()
        .map(PartitionManifest.StoredFile::name)
        .filter(name -> name.startsWith(parent))
        .map(name -> name.substring(parent.length()))
        .collect(Collectors.toSet());
  }

  @Override
  public void writeDocument(long backupId, Content content, DocumentFiles.Source source)
      throws IOException {
    // The caller learns of a deletion when it appends the entry.
    if (!hasBackup(backupId)) return;
    var written = new ArrayList<String>();
    long offset = 0;
    for (int piece = 0; offset < content.size(); piece++) {
      byte[] bytes = source.read(offset);
      written.add(pieceName(backupId, content, piece));
      objects().write(written.getLast(), bytes);
      offset += bytes.length;
    }
    var _ = keeps(backupId, written);
  }

  @Override
  public void fetchDocument(long backupId, Content content, Path directory) throws IOException {
    Owner owner = owner(backupId, Document.PARTITION, pieceName(backupId, content, 0));
    if (Content.numberOf(content.name()) < 0)
      throw ShippedFormat.damaged(owner, "to have the name of a document, but it has another");
    Path file = Files.createDirectories(directory).resolve(content.name());
    try (OutputStream out = Files.newOutputStream(file)) {
      readDocument(backupId, content, out);
    }
  }

  @Override
  public void checkDocument(long backupId, Content content) throws IOException {
    readDocument(backupId, content, OutputStream.nullOutputStream());
  }

  /// Verifies the hash in the end.
  private void readDocument(long backupId, Content content, OutputStream out) throws IOException {
    Owner owner = owner(backupId, Document.PARTITION, pieceName(backupId, content, 0));
    MessageDigest hash = sha256();
    long offset = 0;
    for (int piece = 0; offset < content.size(); piece++) {
      String name = pieceName(backupId, content, piece);
      byte[] bytes = objects().read(name);
      if (bytes == null)
        throw ShippedFormat.damaged(
            owner(backupId, Document.PARTITION, name), "to exist, but it is missing");
      hash.update(bytes);
      out.write(bytes);
      offset += bytes.length;
    }
    if (!HexFormat.of().formatHex(hash.digest()).equals(content.hash()))
      throw ShippedFormat.damaged(
          owner, "and its further pieces to match the document's hash, but they do not");
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Expected a JDK with SHA-256", e);
    }
  }
}
