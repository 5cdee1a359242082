package io.skep.harness;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// Damages files as a bad disk does: in place, so that open and mapped files change too.
public final class BitFlips {
  private BitFlips() {}

  /// Flips a bit in the first letter of each occurrence of an ASCII text.
  ///
  /// @return the number of occurrences
  public static int inText(Path file, String text) throws IOException {
    String content = Files.readString(file, ISO_8859_1);
    int count = 0;
    for (int at = content.indexOf(text); at >= 0; at = content.indexOf(text, at + 1), count++)
      at(file, at, 1);
    return count;
  }

  /// Flips a random bit in a byte that is not 0, because free space consists of zeros.
  public static void inUsedByte(Path file, SplittableRandom random) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    int[] used = IntStream.range(0, bytes.length).filter(at -> bytes[at] != 0).toArray();
    at(file, used[random.nextInt(used.length)], random.nextInt(Byte.SIZE));
  }

  /// Flips one bit, 0 to 7, of the byte at an offset.
  public static void at(Path file, long offset, int bit) throws IOException {
    try (var channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      var one = ByteBuffer.allocate(1);
      channel.read(one, offset);
      channel.write(one.put(0, (byte) (one.get(0) ^ 1 << bit)).flip(), offset);
    }
  }
}
