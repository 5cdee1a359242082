package io.skep.domain.json;

import java.util.ArrayList;
import java.util.Arrays;

/// A canonical JSON array that is stored in chunks, so that replacing an item copies one chunk
/// instead of the whole array. Immutable, and safe to share between threads.
public final class ChunkedArray {
  private static final int CHUNK_ITEMS = 128;

  /// Each chunk is a non-empty JSON array.
  private final byte[][] chunks;

  private final int size;
  private final int length;

  private ChunkedArray(byte[][] chunks, int size, int length) {
    this.chunks = chunks;
    this.size = size;
    this.length = length;
  }

  /// Splits the canonical JSON text of an array into chunks.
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

  /// The number of items.
  public int size() {
    return size;
  }

  /// The length of the JSON text in bytes.
  public int length() {
    return length;
  }

  /// Returns a copy with one item replaced.
  ///
  /// @param i the item's index, from 0 and less than the size
  /// @param value canonical JSON text
  public ChunkedArray with(int i, byte[] value) {
    byte[][] changed = chunks.clone();
    int at = i / CHUNK_ITEMS;
    changed[at] = JsonArray.with(chunks[at], i % CHUNK_ITEMS, value);
    return new ChunkedArray(changed, size, length + changed[at].length - chunks[at].length);
  }

  /// Returns the canonical JSON text in a new byte array.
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
