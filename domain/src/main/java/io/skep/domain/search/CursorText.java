package io.skep.domain.search;

import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import java.util.Base64;
import java.util.List;

/// Converts cursors to and from the text that clients get: plain Base64, with padding.
public final class CursorText {
  private static final int VERSION = 1;

  private CursorText() {}

  public static String write(Cursor cursor) {
    var out = new StateWriter();
    out.writeByte(VERSION).writeLong(cursor.id());
    ValueForm.writeAll(cursor.values(), out);
    return Base64.getEncoder().encodeToString(out.toBytes());
  }

  /// Parses a cursor that a client has sent.
  ///
  /// @param orders of the search that the cursor is for
  /// @throws IllegalArgumentException if it is no cursor, or one of a search with other orders
  public static Cursor read(String text, List<Order> orders) {
    Cursor cursor = read(text);
    boolean isOfOrders = cursor.values().size() == orders.size();
    for (int i = 0; isOfOrders && i < orders.size(); i++)
      isOfOrders = orders.get(i).field().type().has(cursor.values().get(i));
    if (isOfOrders) return cursor;
    throw new IllegalArgumentException(
        "Expected a cursor of a search that is sorted in the same way, but it is of another");
  }

  private static Cursor read(String text) {
    try {
      var in = StateReader.ofPeer(Base64.getDecoder().decode(text));
      if (in.readByte() == VERSION) {
        long id = in.readLong();
        List<Object> values = ValueForm.readAll(in);
        if (in.atEnd()) return new Cursor(values, id);
      }
    } catch (IllegalArgumentException | CorruptStateException e) {
      // Reported below, like any other invalid cursor.
    }
    throw new IllegalArgumentException(
        "Expected the startCursor or endCursor of an earlier page, but it is '%s'".formatted(text));
  }
}
