package io.skep.adapter.sbe.codec;

import io.skep.adapter.sbe.codec.Message.Origin;
import io.skep.adapter.sbe.schema.LogEntryDecoder;
import io.skep.adapter.sbe.schema.LogEntryEncoder;
import io.skep.adapter.sbe.schema.MessageHeaderEncoder;
import io.skep.port.out.LogCodec.Batch;
import io.skep.port.out.LogCodec.Entry;
import java.nio.ByteOrder;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/// Log entries: what the leader stamps on a batch, and its commands.
final class EntryCodec {
  /// What an entry takes without its commands.
  static final int OWN_BYTES =
      MessageHeaderEncoder.ENCODED_LENGTH
          + LogEntryEncoder.BLOCK_LENGTH
          + LogEntryEncoder.commandsHeaderLength();

  /// An entry as it was before the first release.
  private static final int BEFORE_RELEASE = 20;

  private EntryCodec() {}

  static byte[] encode(Batch batch, List<byte[]> commands) {
    int size = 0;
    for (byte[] command : commands) size = Math.addExact(size, PackedCommands.bytes(command));
    var bytes = new byte[Math.addExact(OWN_BYTES, size)];
    var buffer = new UnsafeBuffer(bytes);
    int sizeAt =
        new LogEntryEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .logicVersion(batch.logicVersion())
            .timeMs(batch.timeMs())
            .seed(batch.seed())
            .firstRequest(batch.firstRequest())
            .outcomesOf((int) (batch.outcomes() >>> Integer.SIZE))
            .outcomes((int) batch.outcomes())
            .heapMegabytes(batch.heapMegabytes())
            .limit();
    buffer.putInt(sizeAt, size, ByteOrder.LITTLE_ENDIAN);
    int at = OWN_BYTES;
    for (byte[] command : commands) at = PackedCommands.write(command, bytes, at);
    return bytes;
  }

  private static long outcomes(LogEntryDecoder from) {
    long of = from.outcomesOf();
    if (of == LogEntryDecoder.outcomesOfNullValue()) return 0;
    return of << Integer.SIZE | Integer.toUnsignedLong(from.outcomes());
  }

  private static int heapMegabytes(LogEntryDecoder from) {
    int megabytes = from.heapMegabytes();
    return megabytes == LogEntryDecoder.heapMegabytesNullValue() ? 0 : megabytes;
  }

  static void stampOutcomes(byte[] entry, long outcomes) {
    var buffer = new UnsafeBuffer(entry);
    int body = MessageHeaderEncoder.ENCODED_LENGTH;
    buffer.putShort(
        body + LogEntryEncoder.outcomesOfEncodingOffset(),
        (short) (outcomes >>> Integer.SIZE),
        ByteOrder.LITTLE_ENDIAN);
    buffer.putInt(
        body + LogEntryEncoder.outcomesEncodingOffset(), (int) outcomes, ByteOrder.LITTLE_ENDIAN);
  }

  static long timeOf(byte[] entry) {
    return Message.read(entry, 0, entry.length, Origin.OWN, EntryCodec::timeOf);
  }

  private static long timeOf(Message message) {
    LogEntryDecoder from = header(message);
    // A message has to be read to its end.
    message.view(from::wrapCommands);
    return from.timeMs();
  }

  static Entry decode(byte[] bytes) {
    return Message.read(bytes, 0, bytes.length, Origin.OWN, EntryCodec::decode);
  }

  private static LogEntryDecoder header(Message message) {
    if (message.templateId() == BEFORE_RELEASE) {
      throw Message.malformed(
          "Expected a log entry of schema version 4 or later, but it is of version %d, from before the first release: start with an empty data directory, or with the program that wrote this one"
              .formatted(message.version()));
    }
    if (message.templateId() != LogEntryDecoder.TEMPLATE_ID) throw message.unknown("a log entry");
    return message.as(new LogEntryDecoder());
  }

  private static Entry decode(Message message) {
    LogEntryDecoder from = header(message);
    var batch =
        new Batch(
            from.logicVersion(),
            from.timeMs(),
            from.seed(),
            from.firstRequest(),
            outcomes(from),
            heapMegabytes(from));
    return new Entry(batch, PackedCommands.read(message, message.view(from::wrapCommands)));
  }
}
