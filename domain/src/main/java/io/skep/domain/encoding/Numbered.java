package io.skep.domain.encoding;

/// An enum whose constants are stored by an explicit number, so that they can be reordered.
public interface Numbered {
  /// 1 to 255, part of the stored form.
  int number();

  /// Returns the constant with a number.
  ///
  /// @throws CorruptStateException if there is none, because a newer version has written the number
  static <E extends Numbered> E of(int number, E[] all) {
    for (E each : all) if (each.number() == number) return each;
    throw new CorruptStateException(
        "Expected the number of a %s, but it is %d: it was written by a newer version"
            .formatted(all.getClass().componentType().getSimpleName(), number));
  }
}
