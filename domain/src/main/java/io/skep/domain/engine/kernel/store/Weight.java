package io.skep.domain.engine.kernel.store;

import io.skep.domain.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A sum of weights. The weight of a [Row] is the number of heap bytes that it counts for.
///
/// Limits depend on weights, so a weight must follow from the row's stored content alone, and a
/// change of these numbers needs a new logic version.
@NullMarked
public class Weight {
  /// An element instance with its place, and its entries in tables and indexes.
  public static final int ELEMENT = 300;

  /// The same for a job, a timer, a subscription or another part.
  public static final int PART = 170;

  /// The row that has the variables of a scope.
  public static final int SCOPE = 100;

  /// The array or string around a value, and the references to it.
  public static final int VALUE = 48;

  /// Content also exists in a buffer that grows, and in a copy, while it is stored or loaded.
  public static final int COPIES = 3;

  long bytes;

  public final long bytes() {
    return bytes;
  }

  /// Changes the sum. The caller has to undo that if its turn is rolled back.
  public final void add(long more) {
    bytes += more;
  }

  /// The weight of content with this many bytes.
  public static long of(long length) {
    return COPIES * length;
  }

  public static long of(@Nullable String text) {
    return text == null ? 0 : of(text.length());
  }

  public static long of(byte @Nullable [] content) {
    return content == null ? 0 : of(content.length);
  }

  public static long of(@Nullable JsonObject object) {
    return object == null ? 0 : of(object.textLength());
  }

  public static long of(List<String> texts) {
    long sum = 0;
    for (int i = 0; i < texts.size(); i++) sum += VALUE + of(texts.get(i));
    return sum;
  }
}
