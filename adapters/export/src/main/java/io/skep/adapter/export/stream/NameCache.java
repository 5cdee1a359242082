package io.skep.adapter.export.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;

/// A cache of recurring names, so that each is decoded to a string once.
final class NameCache {
  private static final int PLACES = 512;

  private final byte[][] bytes = new byte[PLACES][];
  private final String[] names = new String[PLACES];

  /// Reads a length-prefixed name, and advances past it.
  String read(ByteBuffer from) {
    int length = from.getInt();
    int start = from.arrayOffset() + from.position();
    byte[] array = from.array();
    from.position(from.position() + length);
    int hash = length;
    for (int i = start; i < start + length; i++) hash = 31 * hash + array[i];
    int place = (hash ^ hash >>> 9) & PLACES - 1;
    byte[] known = bytes[place];
    if (known != null && Arrays.equals(known, 0, known.length, array, start, start + length))
      return names[place];
    bytes[place] = Arrays.copyOfRange(array, start, start + length);
    names[place] = new String(bytes[place], UTF_8);
    return names[place];
  }
}
