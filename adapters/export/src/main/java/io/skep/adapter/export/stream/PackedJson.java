package io.skep.adapter.export.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.BitSet;

/// A binary encoding of a record's JSON value, which is cheaper to write than the text and a fifth
/// as long. Each token is one of these bytes, followed by its data:
///
///     0, 1, 2, 3   the brackets of an object and of an array
///     4, 5         false, true
///     6, 7         a number: a long in big-endian order, a signed byte
///     8, 9, 10     a text, any JSON as text, a name: a length and UTF-8, nothing escaped
///     11           a text: a byte with its number in [Words]
///     12, 13       a number: an int or a signed byte, added to the last one of 6, 12 or 13, or to 0
///     32 and more  a name: 32 more than its number in [Words]
///
/// A length is a byte, or 255 and an int. [Packer] writes tokens; this class decodes them.
public final class PackedJson {
  static final int OBJECT = 0;
  static final int OBJECT_END = 1;
  static final int ARRAY = 2;
  static final int ARRAY_END = 3;
  static final int FALSE = 4;
  static final int TRUE = 5;
  static final int NUMBER = 6;
  static final int SMALL_NUMBER = 7;
  static final int TEXT = 8;
  static final int JSON = 9;
  static final int NAME = 10;
  static final int WORD = 11;
  static final int STEP = 12;
  static final int SMALL_STEP = 13;
  static final int FIRST_NAME = 32;
  static final int LONG_TEXT = 255;

  static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
  static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

  /// Each word in quotes, followed by a colon.
  private static final byte[][] NAMES =
      Words.all().stream().map(word -> ('"' + word + "\":").getBytes(UTF_8)).toArray(byte[][]::new);

  /// The approximate bytes by which a record's text is longer than its tokens.
  private static final int ROOM_BYTES = 480;

  private static final BitSet NONE = new BitSet();

  private final byte[] tokens;
  private final JsonBytes to;
  private int at;
  private long last;

  private PackedJson(byte[] tokens, JsonBytes to) {
    this.tokens = tokens;
    this.to = to;
  }

  /// Whether an object is encoded as tokens instead of text.
  public static boolean isPacked(byte[] object) {
    return object.length > 0 && object[0] == OBJECT;
  }

  /// Returns the JSON text of an object in UTF-8.
  ///
  /// @param object encoded as tokens or as text
  public static byte[] text(byte[] object) {
    if (!isPacked(object)) return object;
    var text = new JsonBytes(object.length + ROOM_BYTES);
    write(object, text);
    return text.toBytes();
  }

  /// Appends the JSON text of an object.
  ///
  /// @param object encoded as tokens or as text
  /// @throws IllegalArgumentException if it has a token that this version does not know
  public static void write(byte[] object, JsonBytes to) {
    if (isPacked(object)) write(object, NONE, to);
    else to.raw(object, object.length);
  }

  /// Appends the JSON text of an object without some of its members.
  ///
  /// @param tokens see [#isPacked]
  /// @param leftOut the zero-based indexes of the members to omit
  /// @throws IllegalArgumentException if it has a token that this version does not know
  public static void write(byte[] tokens, BitSet leftOut, JsonBytes to) {
    new PackedJson(tokens, to).writeWithout(leftOut);
  }

  private void writeWithout(BitSet leftOut) {
    write(nextByte());
    int empty = to.size();
    for (int member = 0; tokens[at] != OBJECT_END; member++) {
      int start = to.size();
      if (start > empty) to.ascii(',');
      writeMember();
      if (leftOut.get(member)) to.cutTo(start);
    }
    to.ascii('}');
  }

  /// Writes a name and its value, including all nested values.
  private void writeMember() {
    boolean followsValue = false;
    int depth = 0;
    do {
      int token = nextByte();
      boolean begins = token == OBJECT || token == ARRAY;
      boolean ends = token == OBJECT_END || token == ARRAY_END;
      if (followsValue && !ends) to.ascii(',');
      if (begins) depth++;
      if (ends) depth--;
      followsValue = !begins && token != NAME && token < FIRST_NAME;
      if (token < FIRST_NAME) write(token);
      else to.raw(NAMES[token - FIRST_NAME], NAMES[token - FIRST_NAME].length);
    } while (depth > 0 || !followsValue);
  }

  private void write(int token) {
    switch (token) {
      case OBJECT -> to.ascii('{');
      case OBJECT_END -> to.ascii('}');
      case ARRAY -> to.ascii('[');
      case ARRAY_END -> to.ascii(']');
      case FALSE -> to.ascii("false");
      case TRUE -> to.ascii("true");
      case NUMBER -> large((long) LONGS.get(tokens, skip(Long.BYTES)));
      case STEP -> large(last + (int) INTS.get(tokens, skip(Integer.BYTES)));
      case SMALL_STEP -> large(last + tokens[at++]);
      case SMALL_NUMBER -> to.number(tokens[at++]);
      case TEXT, NAME -> {
        int length = nextLength();
        to.quoted(tokens, skip(length), length);
        if (token == NAME) to.ascii(':');
      }
      case JSON -> {
        int length = nextLength();
        to.wellFormed(tokens, skip(length), length);
      }
      case WORD -> {
        byte[] name = NAMES[nextByte()];
        to.raw(name, name.length - 1);
      }
      default ->
          throw new IllegalArgumentException(
              "Expected a token of a record's value at byte %d, but it is %d"
                  .formatted(at - 1, token));
    }
  }

  private void large(long number) {
    last = number;
    to.number(number);
  }

  private int nextByte() {
    return Byte.toUnsignedInt(tokens[at++]);
  }

  private int nextLength() {
    int length = nextByte();
    return length < LONG_TEXT ? length : (int) INTS.get(tokens, skip(Integer.BYTES));
  }

  /// Skips bytes, and returns the offset at which they begin.
  private int skip(int length) {
    at += length;
    return at - length;
  }
}
