package io.skep.adapter.config.value;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Pattern;

/// Numbers of bytes as people write them: `32MB`, `32M`, `32Mi`, `32 MiB`, `1.5 GB`. A KB has 1024,
/// however it is written. `bin/skep` reads SKEP_MEMORY in the same way.
final class Sizes {
  private static final Pattern FORM =
      Pattern.compile("(\\d+(?:\\.\\d+)?)\\s*([A-Z]*)", Pattern.UNICODE_CHARACTER_CLASS);

  private Sizes() {}

  /// @throws IllegalArgumentException if it is no size
  static long parse(String text) {
    var match = FORM.matcher(Blanks.strip(text).toUpperCase(Locale.ROOT));
    if (!match.matches()) throw new IllegalArgumentException();
    long unit = unit(match.group(2));
    var bytes = new BigDecimal(match.group(1)).multiply(BigDecimal.valueOf(unit));
    try {
      // There is no part of a byte, but 1.3 MB is clear enough.
      return bytes
          .setScale(0, unit == 1 ? RoundingMode.UNNECESSARY : RoundingMode.DOWN)
          .longValueExact();
    } catch (ArithmeticException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private static long unit(String name) {
    return switch (name) {
      case "", "B", "BYTE", "BYTES" -> 1;
      case "K", "KB", "KI", "KIB", "KILOBYTE", "KILOBYTES" -> 1L << 10;
      case "M", "MB", "MI", "MIB", "MEGABYTE", "MEGABYTES" -> 1L << 20;
      case "G", "GB", "GI", "GIB", "GIGABYTE", "GIGABYTES" -> 1L << 30;
      case "T", "TB", "TI", "TIB", "TERABYTE", "TERABYTES" -> 1L << 40;
      default -> throw new IllegalArgumentException();
    };
  }

  /// In the largest unit that leaves no rest.
  static String show(long bytes) {
    for (String unit : new String[] {"TB", "GB", "MB", "KB"}) {
      if (bytes != 0 && bytes % unit(unit) == 0) return bytes / unit(unit) + unit;
    }
    return bytes + "B";
  }
}
