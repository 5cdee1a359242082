package io.skep.domain.json;

import java.util.ArrayList;
import java.util.Arrays;

/// An array in canonical JSON text, in pieces, so that replacing an item copies one piece and not
/// the whole. Immutable, and safe to share between threads.
public final class ChunkedArray {
  private static final int CHUNK_ITEMS = 128;

  /// Each is an array by itself, and not empty.
  private final byte[][] chunks;

  private final int size;
  private final int length;

  private ChunkedArray(byte[][] chunks, int size, int length) {
    this.chunks = chunks;
    this.size = size;
    this.length = length;
  }

  /// Takes the canonical JSON text of an array apart.
  public static ChunkedArray of(byte[] array) {
    var chunks = new ArrayList<byte[]>();
    var reader = new JsonReader(array);
    int size = 0;
    int from = 0;
    reader.enter();
    while (reader.next()) {
      reader.skip();
      int end = reader.position();
      if (++size % CHUNK_ITEMS != 0 && end < array.length - 1) continue;
      byte[] chunk = Arrays.copyOfRange(array, from, end + 1);
      chunk[0] = '[';
      chunk[chunk.length - 1] = ']';
      chunks.add(chunk);
      from = end;
    }
    return new ChunkedArray(chunks.toArray(byte[][]::new), size, array.length);
  }

  /// How many items it has.
  public int size() {
    return size;
  }

  /// How many bytes its text has.
  public int length() {
    return length;
  }

  /// The array with another value in place of an item.
  ///
  /// @param i from 0 on, less than the size
  /// @param value canonical JSON text
  public ChunkedArray with(int i, byte[] value) {
    byte[][] changed = chunks.clone();
    int at = i / CHUNK_ITEMS;
    changed[at] = JsonArray.with(chunks[at], i % CHUNK_ITEMS, value);
    return new ChunkedArray(changed, size, length + changed[at].length - chunks[at].length);
  }

  /// Its canonical text, a new array.
  public byte[] text() {
    byte[] text = new byte[length];
    int at = 0;
    for (byte[] chunk : chunks) {
      System.arraycopy(chunk, 0, text, at, chunk.length - 1);
      text[at] = ',';
      at += chunk.length - 1;
    }
    text[0] = '[';
    text[length - 1] = ']';
    return text;
  }
}
