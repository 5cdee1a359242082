package io.skep.adapter.history.store.run;

import com.github.luben.zstd.ZstdCompressCtx;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.pack.ByteSink;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Writes a [Run] from start to end. Items must come table by table, in the order of their IDs.
final class RunWriter implements AutoCloseable {
  /// A long text is stored once if it is among this many recent ones.
  private static final int RECENT_TEXTS = 16_384;

  private final OutputStream out;
  private long size;
  private int rows;
  private long itemBytes;

  private @Nullable Table table;
  private @Nullable SliceEncoder slice;
  private final ByteSink slices = new ByteSink();
  private final ByteSink tables = new ByteSink();
  private final InstanceIndex.Builder instances = new InstanceIndex.Builder();

  private @Nullable ZstdCompressCtx compressor;
  private final IdentityHashMap<String, LongText> compressed = new IdentityHashMap<>();
  private final LinkedHashMap<Long, Placed> recent = new LinkedHashMap<>(16, 0.75f, true);

  private record Placed(LongText text, int offset) {}

  RunWriter(OutputStream out) {
    this.out = out;
  }

  /// The number of bytes so far.
  long size() {
    return size;
  }

  int rows() {
    return rows;
  }

  /// @param owner see [RunItem#owner]
  void add(Item item, long owner) throws IOException {
    if (!item.table().equals(table)) endTable();
    table = item.table();
    if (slice == null) slice = new SliceEncoder(table, this);
    long bytes = slice.add(item, owner);
    itemBytes += bytes;
    instances.add(item, rows++, bytes);
    if (slice.isFull()) endSlice();
  }

  /// Many rows may have the same string, which is compressed once.
  LongText compressed(String text) {
    if (compressor == null) compressor = new ZstdCompressCtx().setLevel(1).setChecksum(true);
    ZstdCompressCtx with = compressor;
    return compressed.computeIfAbsent(text, _ -> LongText.of(text, with));
  }

  /// Returns the offset of a text's frame, and writes it unless it was written recently.
  int place(LongText text) throws IOException {
    Placed known = recent.get(text.hash());
    if (known != null && known.text.equals(text)) return known.offset;
    int offset = Math.toIntExact(size);
    byte[] frame = text.bytes();
    write(frame);
    write(ByteBuffer.allocate(Integer.BYTES).putInt(checksum(frame)).array());
    recent.put(text.hash(), new Placed(text, offset));
    if (recent.size() > RECENT_TEXTS) recent.pollFirstEntry();
    return offset;
  }

  private void endSlice() throws IOException {
    if (slice == null) return;
    slices.unsigned(slice.rows());
    slices.signed(slice.firstId());
    slices.signed(slice.lastId());
    section(slice.encode(), slices);
    slice = null;
  }

  private void endTable() throws IOException {
    endSlice();
    if (table == null) return;
    tables.signed(table.name().hashCode());
    tables.unsigned(table.columns().size());
    for (Table.Column column : table.columns()) tables.signed(column.name().hashCode());
    tables.drain(slices);
  }

  private void section(byte[] bytes, ByteSink description) throws IOException {
    int offset = Math.toIntExact(size);
    description.unsigned(offset);
    description.unsigned(bytes.length);
    description.signed(checksum(bytes));
    write(bytes);
  }

  private static int checksum(byte[] bytes) {
    var checksum = new CRC32C();
    checksum.update(bytes);
    return (int) checksum.getValue();
  }

  private void write(byte[] bytes) throws IOException {
    out.write(bytes);
    size += bytes.length;
  }

  /// Writes the rest of the run. To be called once.
  void finish() throws IOException {
    endTable();
    var footer = new ByteSink();
    footer.unsigned(itemBytes);
    section(instances.encode(), footer);
    footer.drain(tables);
    byte[] bytes = footer.take();
    write(bytes);
    write(
        ByteBuffer.allocate(Run.TRAILER_BYTES)
            .putInt(bytes.length)
            .putInt(checksum(bytes))
            .putLong(Run.MAGIC)
            .array());
  }

  @Override
  public void close() {
    if (compressor != null) compressor.close();
  }
}
