package io.skep.port.in;

import io.skep.port.out.LogCodec;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/// Identifies one command in a partition's log, as text `PARTITION:INDEX:NUMBER:CHECKSUM`.
///
/// An index is used again after a restore or a lost entry. The checksum therefore covers the time
/// and seed of the entry, and the other three parts, so that a stale or mistyped value matches no
/// command.
///
/// @param index of the log entry
/// @param number of the command in its entry, from 1
public record CommandPlace(int partitionId, long index, int number, int checksum) {
  private static final Pattern TEXT =
      Pattern.compile("([1-9]\\d{0,3}):(\\d{1,18}):([1-9]\\d{0,8}):(\\p{XDigit}{8})");

  /// The place of a command in an entry with this stamp. The result is the same in all releases.
  public static CommandPlace of(int partitionId, long index, int number, LogCodec.Batch stamp) {
    var bytes = ByteBuffer.allocate(32).putInt(partitionId).putLong(index).putInt(number);
    var crc = new CRC32C();
    crc.update(bytes.putLong(stamp.timeMs()).putLong(stamp.seed()).flip());
    return new CommandPlace(partitionId, index, number, (int) crc.getValue());
  }

  /// Reads what [#toString] has written.
  ///
  /// @throws IllegalArgumentException for any other text
  public static CommandPlace parse(String text) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches())
      throw new IllegalArgumentException(
          "Expected PARTITION:INDEX:NUMBER:CHECKSUM, but got '%s'".formatted(text));
    return new CommandPlace(
        Integer.parseInt(parts.group(1)),
        Long.parseLong(parts.group(2)),
        Integer.parseInt(parts.group(3)),
        HexFormat.fromHexDigits(parts.group(4)));
  }

  @Override
  public String toString() {
    return partitionId + ":" + index + ":" + number + ":" + HexFormat.of().toHexDigits(checksum);
  }
}
