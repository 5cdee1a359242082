package io.skep.adapter.history.store.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdException;
import io.skep.adapter.history.sql.UncheckedSqlException;
import io.skep.adapter.history.store.DatabaseDamage;
import io.skep.adapter.history.store.pack.ValueFilter;
import java.nio.ByteBuffer;
import java.util.function.Supplier;

/// A long text as runs store it: a Zstandard frame, which a merge copies without decoding it.
///
/// @param hash its [ValueFilter#hash]
public record LongText(ByteBuffer frame, long hash) implements Supplier<String> {
  /// The length of the shortest such text, in UTF-16 units.
  public static final int LEAST_CHARS = 512;

  static LongText of(String text, ZstdCompressCtx compressor) {
    byte[] bytes = text.getBytes(UTF_8);
    return new LongText(ByteBuffer.wrap(compressor.compress(bytes)), ValueFilter.hash(bytes));
  }

  byte[] bytes() {
    var bytes = new byte[frame.limit()];
    frame.get(0, bytes);
    return bytes;
  }

  @Override
  public String get() {
    try {
      return new String(Zstd.decompress(bytes(), ValueFilter.lengthOf(hash)), UTF_8);
    } catch (ZstdException e) {
      throw new UncheckedSqlException(
          DatabaseDamage.of("a long text is damaged: " + e.getMessage()));
    }
  }
}
