package io.skep.domain.encoding;

import java.util.ArrayList;
import java.util.List;

/// Reads the fields of a [Stored] as [FieldWriter] wrote them. A missing field keeps its value.
final class FieldReader extends Fields {
  private final StateReader in;

  /// The number of the next field, 0 at the end.
  private int next;

  FieldReader(StateReader in) {
    this.in = in;
  }

  void begin() {
    next = in.readByte();
  }

  void end(Stored of) {
    if (next == 0) return;
    throw new CorruptStateException(
        "Expected the end of a %s, but field %d comes: it was written by a newer version"
            .formatted(of.getClass().getSimpleName(), next));
  }

  private boolean isNext(int id) {
    return next == id;
  }

  @Override
  public long number(int id, long value) {
    if (!isNext(id)) return value;
    long read = in.readLong();
    begin();
    return read;
  }

  @Override
  public int laterInteger(int id, int value) {
    return integer(id, value);
  }

  @Override
  public long laterNumber(int id, long value) {
    return number(id, value);
  }

  @Override
  public String text(int id, String value) {
    if (!isNext(id)) return value;
    String read = in.readText();
    begin();
    return read;
  }

  @Override
  public byte[] bytes(int id, byte[] value) {
    if (!isNext(id)) return value;
    byte[] read = in.readBytes();
    begin();
    return read;
  }

  @Override
  public long[] numbers(int id, long[] values) {
    if (!isNext(id)) return values;
    long[] read = new long[in.readCount()];
    for (int i = 0; i < read.length; i++) read[i] = in.readLong();
    begin();
    return read;
  }

  @Override
  public List<String> texts(int id, List<String> values) {
    if (!isNext(id)) return values;
    int count = in.readCount();
    var read = new ArrayList<String>(count);
    for (int i = 0; i < count; i++) read.add(in.readText());
    begin();
    return read;
  }
}
