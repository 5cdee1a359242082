package io.skep.domain.encoding;

import java.util.List;

/// Writes the fields of a [Stored], each preceded by its number. The number 0 marks the end.
final class FieldWriter extends Fields {
  private final StateWriter out;

  FieldWriter(StateWriter out) {
    this.out = out;
  }

  @Override
  public long number(int id, long value) {
    out.writeByte(id).writeLong(value);
    return value;
  }

  @Override
  public int laterInteger(int id, int value) {
    return value == 0 ? 0 : integer(id, value);
  }

  @Override
  public long laterNumber(int id, long value) {
    return value == 0 ? 0 : number(id, value);
  }

  @Override
  public String text(int id, String value) {
    if (value != null) out.writeByte(id).writeText(value);
    return value;
  }

  @Override
  public byte[] bytes(int id, byte[] value) {
    if (value != null) out.writeByte(id).writeBytes(value);
    return value;
  }

  @Override
  public long[] numbers(int id, long[] values) {
    if (values.length == 0) return values;
    out.writeByte(id).writeInt(values.length);
    for (long value : values) out.writeLong(value);
    return values;
  }

  @Override
  public List<String> texts(int id, List<String> values) {
    if (values.isEmpty()) return values;
    out.writeByte(id).writeInt(values.size());
    values.forEach(out::writeText);
    return values;
  }
}
