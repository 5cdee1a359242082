package io.skep.adapter.http.meter;

import java.util.HexFormat;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/// Meters by the value of a label that comes from outside, such as a tenant's ID. Each meter is
/// made once and found by one look-up from then on. After so many values all further ones share a
/// meter: a label without bound fills the memory of this process and of Prometheus. So do very long
/// values, which share it as well.
final class BoundedMeters<M> {
  static final String OTHER = "other";
  static final int MOST_CHARS = 256;

  private final int limit;
  private final Function<String, M> create;
  private final ConcurrentHashMap<String, M> byLabel = new ConcurrentHashMap<>();
  private M other;

  /// @param limit how many values get a meter of their own, 1 or more
  /// @param create is given the value without control characters
  BoundedMeters(int limit, Function<String, M> create) {
    this.limit = limit;
    this.create = create;
  }

  M of(String label) {
    M meter = byLabel.get(label);
    return meter != null ? meter : first(label);
  }

  synchronized void forEach(Consumer<M> action) {
    byLabel.values().forEach(action);
    if (other != null) action.accept(other);
  }

  private synchronized M first(String label) {
    if (byLabel.size() < limit && label.length() <= MOST_CHARS) {
      return byLabel.computeIfAbsent(label, raw -> create.apply(printable(raw)));
    }
    M known = byLabel.get(label);
    if (known != null) return known;
    if (other == null) other = create.apply(OTHER);
    return other;
  }

  /// What would not be seen, or would steer the terminal of whoever reads it, as its number.
  static String printable(String text) {
    if (text.codePoints().noneMatch(BoundedMeters::isControl)) return text;
    var printable = new StringBuilder();
    text.codePoints()
        .forEach(
            c -> {
              if (!isControl(c)) printable.appendCodePoint(c);
              else
                printable.append("\\u").append(HexFormat.of().toHexDigits(c, c > 0xFFFF ? 6 : 4));
            });
    return printable.toString();
  }

  private static boolean isControl(int codePoint) {
    return switch (Character.getType(codePoint)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE ->
          true;
      default -> false;
    };
  }
}
