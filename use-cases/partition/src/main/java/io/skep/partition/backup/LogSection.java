package io.skep.partition.backup;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.admin.document.Content;
import io.skep.port.out.backup.DroppedEntryException;
import io.skep.port.out.backup.LogEntry;
import io.skep.port.out.backup.MailCount;
import io.skep.port.out.backup.ShippedEntry;
import io.skep.port.out.backup.ShippedHead;
import io.skep.port.out.backup.ShippedLog;
import io.skep.port.out.backup.ShippedLogs;
import io.skep.port.out.document.DocumentFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Ships the part of a partition's log between one backup mark and the next. A section never has a
/// gap: if it cannot continue, it ends with a [BrokenException]. Used by the thread of [Shipment].
final class LogSection {
  /// How often an idle partition rewrites its [ShippedHead], which is all that it writes.
  static final long RENEWAL_MS = 30_000;

  /// One document that cannot be read must not hold up the log for long.
  private static final int DOCUMENT_ATTEMPTS = 10;

  private final int partitionId;
  private final long backupId;
  private final ShippingParts parts;
  private final ShippedLogs logs;
  private ShippedHead head;
  private volatile long lastIndex;
  private long lastMs;

  /// Whether entries were shipped without notes, so that any document may be missing in the store.
  private boolean owesDocuments;

  private int documentFailures;

  /// The log cannot be continued in this backup. The message says why.
  static final class BrokenException extends Exception {
    private static final long serialVersionUID = 1;

    BrokenException(@Nullable String reason) {
      super(reason);
    }
  }

  private LogSection(ShippingParts parts, long backupId, ShippedHead head) throws IOException {
    this.parts = parts;
    this.partitionId = parts.partitionId();
    this.logs = parts.backup().logs().pinnedTo(backupId);
    this.backupId = backupId;
    this.head = head;
    lastIndex = head.start().index();
    lastMs = head.start().timeMs();
  }

  /// Begins at the mark of a backup.
  ///
  /// @param follows see [ShippedHead]
  static LogSection begin(
      ShippingParts parts, long backupId, ShippedHead.Start start, boolean follows)
      throws IOException, BrokenException {
    long renewalMs = Math.max(RENEWAL_MS, parts.backup().intervalMs());
    var head = new ShippedHead(start, follows, start.index(), start.timeMs(), renewalMs, 0);
    var section = new LogSection(parts, backupId, head);
    section.renew(start.timeMs(), 0);
    return section;
  }

  /// Continues a log that this or another leader has shipped, if it is a prefix of the local log.
  static LogSection resume(ShippingParts parts, long backupId, ShippedLog shipped)
      throws IOException, BrokenException {
    if (shipped.isBroken()) throw new BrokenException("a shipped file is missing");
    var section = new LogSection(parts, backupId, shipped.head());
    // A leader has all committed entries, unless its files were replaced by older ones.
    if (shipped.lastIndex() > parts.replica().log().progress().committedIndex())
      throw new BrokenException("the store has entries that the partition does not have");
    if (!shipped.files().isEmpty())
      section.continueAfter(section.logs.read(shipped.files().getLast()).getLast());
    return section;
  }

  private void continueAfter(ShippedEntry last) throws IOException, BrokenException {
    try {
      for (LogEntry own : parts.replica().log().read(last.index(), last.index(), 1))
        if (own.term() != last.entry().term()
            || !Arrays.equals(own.content(), last.entry().content()))
          throw new BrokenException("the store has other entries than the partition");
    } catch (DroppedEntryException _) {
      // The log may still have the next one.
    }
    lastIndex = last.index();
    lastMs = last.timeMs();
    owesDocuments = !last.isRestorePoint();
  }

  long backupId() {
    return backupId;
  }

  boolean follows() {
    return head.follows();
  }

  /// The index of the last entry in the store. Thread-safe.
  long lastIndex() {
    return lastIndex;
  }

  /// Ships one file.
  ///
  /// @param upTo a committed index after [#lastIndex]
  /// @param next the mark at that index, `null` if there is none
  /// @return the size of the entries
  long ship(long upTo, LogNotes.@Nullable Mark next) throws IOException, BrokenException {
    List<LogEntry> entries = read(upTo);
    var timesMs = new long[entries.size()];
    long timeMs = lastMs;
    long bytes = 0;
    for (int i = 0; i < timesMs.length; i++) {
      byte[] content = entries.get(i).content();
      if (content.length > 0) timeMs = parts.codec().timeOf(content);
      timesMs[i] = timeMs;
      bytes += content.length;
    }
    List<ShippedEntry> described = parts.notes().describe(entries, timesMs);
    long nextId = next != null && entries.getLast().index() == upTo ? next.backupId() : 0;
    // A mark has its counts even if the notes before it are forgotten.
    if (next != null && nextId != 0)
      described.add(asRestorePoint(described.removeLast(), requireNonNull(next.start()).mail()));
    boolean owes = addDocuments(described);
    if (!logs.append(backupId, partitionId, described, nextId)) throw deleted();
    owesDocuments = owes;
    lastIndex = entries.getLast().index();
    lastMs = timeMs;
    return bytes;
  }

  private List<LogEntry> read(long upTo) throws IOException, BrokenException {
    try {
      // The second attempt finds a file that was renamed during the first.
      for (int attempt = 0; attempt < 2; attempt++) {
        var entries = parts.replica().log().read(lastIndex + 1, upTo, parts.backup().fileBytes());
        if (!entries.isEmpty()) return entries;
      }
      throw new IOException("log entry %d cannot be read".formatted(lastIndex + 1));
    } catch (DroppedEntryException e) {
      throw new BrokenException(e.getMessage());
    }
  }

  private static ShippedEntry asRestorePoint(ShippedEntry entry, List<MailCount> mail) {
    return new ShippedEntry(entry.entry(), entry.timeMs(), true, mail, entry.documents());
  }

  /// Ships the documents that the entries refer to, and omits those that no longer exist.
  private boolean addDocuments(List<ShippedEntry> entries) throws IOException {
    boolean owes = owesDocuments;
    boolean hasNotes = parts.notes().isCompleteFrom(entries.getFirst().index());
    for (int i = 0; i < entries.size(); i++) {
      ShippedEntry entry = entries.get(i);
      if (!hasNotes && entry.entry().content().length > 0)
        owes |= !parts.notes().isCompleteFrom(entry.index());
      List<Content> wanted = entry.documents();
      if (owes && entry.isRestorePoint()) {
        wanted = documentsSinceMark();
        owes = false;
      }
      if (wanted.isEmpty()) continue;
      var shipped = new ArrayList<Content>();
      for (Content content : wanted) if (ship(content)) shipped.add(content);
      entries.set(i, new ShippedEntry(entry.entry(), entry.timeMs(), true, entry.mail(), shipped));
    }
    return owes;
  }

  private List<Content> documentsSinceMark() throws IOException {
    List<Content> all = parts.replica().documents();
    if (all.isEmpty()) return all;
    Set<String> inBackup = logs.documentsIn(backupId);
    return all.stream().filter(content -> !inBackup.contains(content.name())).toList();
  }

  private boolean ship(Content content) throws IOException {
    DocumentFiles.Source source;
    try {
      source = parts.replica().open(content);
    } catch (IOException e) {
      if (++documentFailures < DOCUMENT_ATTEMPTS) throw e;
      parts
          .operatorLog()
          .warn(
              "Expected to ship the document content '%s', but: %s. Only the next backup will have it"
                  .formatted(content.name(), e.getMessage()));
      return false;
    }
    if (source == null) return false;
    logs.writeDocument(backupId, content, source);
    return true;
  }

  /// Writes the [ShippedHead] to the store.
  ///
  /// @param untilMs see [ShippedHead]
  /// @param nextBackupId see [ShippedHead]
  void renew(long untilMs, long nextBackupId) throws IOException, BrokenException {
    head = head.reaching(lastIndex, Math.max(untilMs, lastMs), nextBackupId);
    documentFailures = 0;
    if (!logs.write(backupId, partitionId, head)) throw deleted();
  }

  private BrokenException deleted() {
    return new BrokenException("the backup has been deleted");
  }
}
