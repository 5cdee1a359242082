package io.skep.adapter.backup;

import io.skep.domain.engine.admin.document.Content;
import io.skep.port.out.backup.DamagedLogException;
import io.skep.port.out.backup.LogEntry;
import io.skep.port.out.backup.MailCount;
import io.skep.port.out.backup.ShippedEntry;
import io.skep.port.out.backup.ShippedHead;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.zip.CRC32C;

/// The bytes of the files of a shipped log, as `docs/internals/formats.md` describes them.
final class ShippedFormat {
  private static final int FORMAT = 1;
  private static final byte[] ENTRIES = "SKEPSHIP".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] HEAD = "SKEPHEAD".getBytes(StandardCharsets.US_ASCII);
  private static final int PREFIX_BYTES = 8 + Integer.BYTES + Long.BYTES + Integer.BYTES;
  private static final int ENTRY_BYTES = 29;
  private static final int MAIL_BYTES = 28;

  private ShippedFormat() {}

  /// Whose file it is, so that a file in the wrong place is noticed.
  ///
  /// @param location for people
  record Owner(long backupId, int partitionId, String location) {}

  static byte[] write(Owner owner, ShippedHead head) {
    ShippedHead.Start start = head.start();
    ByteBuffer out = begin(HEAD, owner, 53 + MAIL_BYTES * start.mail().size());
    out.putLong(start.index()).putLong(start.timeMs());
    write(start.mail(), out);
    out.put((byte) (head.follows() ? 1 : 0))
        .putLong(head.lastIndex())
        .putLong(head.untilMs())
        .putLong(head.renewalMs())
        .putLong(head.nextBackupId());
    return end(out);
  }

  static ShippedHead readHead(Owner owner, byte[] bytes) throws IOException {
    return read(
        HEAD,
        owner,
        bytes,
        in ->
            new ShippedHead(
                new ShippedHead.Start(in.getLong(), in.getLong(), readMail(in)),
                in.get() != 0,
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong()));
  }

  static byte[] write(Owner owner, List<ShippedEntry> entries) {
    int bytes = Long.BYTES + Integer.BYTES;
    for (ShippedEntry each : entries) bytes += bytesOf(each);
    ByteBuffer out = begin(ENTRIES, owner, bytes);
    out.putLong(entries.getFirst().index()).putInt(entries.size());
    for (ShippedEntry each : entries) {
      out.putLong(each.entry().term()).putLong(each.timeMs());
      out.put((byte) (each.isRestorePoint() ? 1 : 0));
      write(each.mail(), out);
      out.putInt(each.documents().size());
      for (Content content : each.documents()) {
        write(ascii(content.name()), out);
        write(ascii(content.hash()), out.putLong(content.size()));
      }
      write(each.entry().content(), out);
    }
    return end(out);
  }

  private static int bytesOf(ShippedEntry entry) {
    int bytes = ENTRY_BYTES + MAIL_BYTES * entry.mail().size() + entry.entry().content().length;
    for (Content content : entry.documents())
      bytes += 2 * Integer.BYTES + Long.BYTES + content.name().length() + content.hash().length();
    return bytes;
  }

  static List<ShippedEntry> readEntries(Owner owner, byte[] bytes) throws IOException {
    return read(
        ENTRIES,
        owner,
        bytes,
        in -> {
          long first = in.getLong();
          var entries = new ArrayList<ShippedEntry>();
          for (int left = count(in); left > 0; left--)
            entries.add(readEntry(first + entries.size(), in));
          return entries;
        });
  }

  private static ShippedEntry readEntry(long index, ByteBuffer in) {
    long term = in.getLong();
    long timeMs = in.getLong();
    boolean isRestorePoint = in.get() != 0;
    List<MailCount> mail = readMail(in);
    var documents = new ArrayList<Content>(0);
    for (int left = count(in); left > 0; left--)
      documents.add(new Content(text(in), in.getLong(), text(in)));
    var entry = new LogEntry(index, term, bytes(in));
    return new ShippedEntry(entry, timeMs, isRestorePoint, mail, documents);
  }

  private static void write(List<MailCount> mail, ByteBuffer out) {
    out.putInt(mail.size());
    for (MailCount each : mail)
      out.putInt(each.partitionId())
          .putLong(each.sent())
          .putLong(each.acknowledged())
          .putLong(each.received());
  }

  private static List<MailCount> readMail(ByteBuffer in) {
    var mail = new ArrayList<MailCount>(0);
    for (int left = count(in); left > 0; left--)
      mail.add(new MailCount(in.getInt(), in.getLong(), in.getLong(), in.getLong()));
    return mail;
  }

  private static void write(byte[] bytes, ByteBuffer out) {
    out.putInt(bytes.length).put(bytes);
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  private static String text(ByteBuffer in) {
    return new String(bytes(in), StandardCharsets.US_ASCII);
  }

  private static byte[] bytes(ByteBuffer in) {
    var bytes = new byte[count(in)];
    in.get(bytes);
    return bytes;
  }

  private static int count(ByteBuffer in) {
    int count = in.getInt();
    if (count < 0 || count > in.remaining()) throw new BufferUnderflowException();
    return count;
  }

  private static ByteBuffer begin(byte[] kind, Owner owner, int bodyBytes) {
    return ByteBuffer.allocate(PREFIX_BYTES + bodyBytes + Integer.BYTES)
        .put(kind)
        .putInt(FORMAT)
        .putLong(owner.backupId())
        .putInt(owner.partitionId());
  }

  @SuppressWarnings("ByteBufferBackingArray") // allocated by begin
  private static byte[] end(ByteBuffer out) {
    return out.putInt(checksum(out.array(), out.position())).array();
  }

  private static int checksum(byte[] bytes, int length) {
    var crc = new CRC32C();
    crc.update(bytes, 0, length);
    return (int) crc.getValue();
  }

  private static <T> T read(byte[] kind, Owner owner, byte[] bytes, Function<ByteBuffer, T> body)
      throws IOException {
    int summed = bytes.length - Integer.BYTES;
    if (summed < PREFIX_BYTES || ByteBuffer.wrap(bytes).getInt(summed) != checksum(bytes, summed))
      throw damaged(owner, "to match its checksum, but it does not");
    var in = ByteBuffer.wrap(bytes, kind.length, summed - kind.length);
    int format = in.getInt();
    if (format != FORMAT)
      throw new IOException(
          "Expected format %d in %s, but it is %d: a newer version wrote it. Use that version"
              .formatted(FORMAT, owner.location(), format));
    if (!Arrays.equals(bytes, 0, kind.length, kind, 0, kind.length)
        || in.getLong() != owner.backupId()
        || in.getInt() != owner.partitionId())
      throw damaged(owner, "to belong to this backup and partition, but it does not");
    try {
      return body.apply(in);
    } catch (BufferUnderflowException _) {
      throw damaged(owner, "to be complete, but it ends early");
    }
  }

  static DamagedLogException damaged(Owner owner, String expectation) {
    return new DamagedLogException(
        "Expected %s %s: the shipped log is damaged".formatted(owner.location(), expectation));
  }
}
