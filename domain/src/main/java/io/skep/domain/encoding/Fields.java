package io.skep.domain.encoding;

import io.skep.domain.json.JsonObject;
import java.util.List;

/// Writes or reads the fields of a [Stored], so that one declaration serves both directions. Each
/// method takes the field's current value and returns the value to assign: the same value when
/// writing, the stored value when reading. `null` is not stored.
public abstract sealed class Fields permits FieldWriter, FieldReader {

  /// Writes or reads a number.
  ///
  /// @param id 1 to 127, ascending within one [Stored]
  public abstract long number(int id, long value);

  public abstract String text(int id, String value);

  public abstract byte[] bytes(int id, byte[] value);

  public abstract long[] numbers(int id, long[] values);

  public abstract List<String> texts(int id, List<String> values);

  public final int integer(int id, int value) {
    long number = number(id, value);
    if (number == (int) number) return (int) number;
    throw new CorruptStateException("Expected a 32-bit number, but it is %d".formatted(number));
  }

  /// Like [#integer], but 0 is not stored. Use it for fields that are added later: earlier versions
  /// refuse unknown fields, and can then still read data that does not use the field.
  public abstract int laterInteger(int id, int value);

  /// Like [#laterInteger], for a 64-bit number.
  public abstract long laterNumber(int id, long value);

  public final boolean flag(int id, boolean value) {
    return number(id, value ? 1 : 0) != 0;
  }

  /// Writes or reads a constant of an enum.
  ///
  /// @param all the constants, for [Numbered#of]
  public final <E extends Numbered> E choice(int id, E value, E[] all) {
    int number = integer(id, value.number());
    return number == value.number() ? value : Numbered.of(number, all);
  }

  @SuppressWarnings("ReferenceEquality") // the same object means that nothing was read
  public final JsonObject object(int id, JsonObject value) {
    byte[] before = value == null ? null : value.text();
    byte[] text = bytes(id, before);
    return text == before ? value : JsonObject.ofCanonical(text);
  }
}
