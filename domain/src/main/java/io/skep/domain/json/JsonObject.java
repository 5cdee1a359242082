package io.skep.domain.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.Checksum;

/// A JSON object, split once into the names and values of its top level. Values stay text and are
/// not looked into.
///
/// Immutable as long as nobody writes to the arrays it hands out. The text is canonical: no white
/// space between tokens, double quotes, numbers in their shortest form, so that equal values have
/// equal bytes more often than not.
///
/// Large values are shared, not copied. An object from a [Builder] refers to their arrays, and
/// joins its text only on request.
public final class JsonObject {
  private static final JsonObject EMPTY =
      new JsonObject(new byte[] {'{', '}'}, new String[0], new int[0]);

  /// Up to here a loop is faster than a checksum with instructions of its own.
  private static final int SHORT_BYTES = 24;

  /// Beyond so many members, names as strings would take several times the memory of the text.
  public static final int MANY = 10_000;

  /// The length in bytes from which a value is shared.
  public static final int LARGE_BYTES = 1_024;

  /// Without the values in [#shared].
  private final byte[] text;

  /// `null` if there are very many: they are read from the text then.
  private final String[] names;

  /// Start and end of each value in the text.
  private final int[] ranges;

  /// The large values by member. `null` if all values are in the text.
  private final byte[][] shared;

  /// Arrays that callers were given and may still hold: the joined text if there are [#shared]
  /// values, else large values by member. Threads may race, which only costs another copy.
  private Copy[] copies;

  /// The final field makes the content of the array visible to other threads.
  private record Copy(WeakReference<byte[]> bytes) {}

  JsonObject(byte[] text, String[] names, int[] ranges) {
    this(text, names, ranges, null);
  }

  private JsonObject(byte[] text, String[] names, int[] ranges, byte[][] shared) {
    this.text = text;
    this.names = names.length > MANY ? null : names;
    this.ranges = ranges;
    this.shared = shared;
  }

  public static JsonObject empty() {
    return EMPTY;
  }

  /// Checks and splits what a client sent, and brings it into canonical form.
  ///
  /// Lenient where the Zeebe gateway is: an empty or blank text and `null` count as `{}`, single
  /// quotes are taken for double quotes, what follows the object is ignored. Of a name that comes
  /// twice the last value counts. Keeps the array if it is canonical already.
  ///
  /// @throws JsonSyntaxException if it is malformed, no object, nested deeper than 1,000 levels, or
  ///   has an integer below -2^63 or of 2^64 and above
  public static JsonObject parse(byte[] text) {
    return JsonParser.parseObject(text);
  }

  /// As [#parse], for the body of a request: a brace that closes it too early must not drop the
  /// remaining members, such as the tenant. Other text after the object is ignored.
  ///
  /// @throws JsonSyntaxException as [#parse] does, and if a member follows the object
  public static JsonObject parseWhole(byte[] text) {
    return JsonParser.parseWhole(text);
  }

  /// Splits text that is known to be canonical, such as [#text] gave. Keeps the array.
  ///
  /// @throws JsonSyntaxException if the text is not even an object
  public static JsonObject ofCanonical(byte[] text) {
    var reader = new JsonReader(text);
    if (reader.peek() != '{') throw JsonSyntaxException.at(text, 0, "an object");
    var names = new String[8];
    var ranges = new int[16];
    int size = 0;
    reader.enter();
    while (reader.next()) {
      if (size == names.length) {
        names = Arrays.copyOf(names, 2 * size);
        ranges = Arrays.copyOf(ranges, 4 * size);
      }
      names[size] = reader.name();
      ranges[2 * size] = reader.position();
      reader.skip();
      ranges[2 * size++ + 1] = reader.position();
    }
    if (size == 0) return EMPTY;
    return new JsonObject(text, Names.list(names, size), Arrays.copyOf(ranges, 2 * size));
  }

  /// An object of these canonical values, in the order of the map.
  public static JsonObject of(Map<String, byte[]> members) {
    return of(List.copyOf(members.keySet()), List.copyOf(members.values()));
  }

  /// An object of these names, which must be distinct, and canonical values.
  public static JsonObject of(List<String> names, List<byte[]> values) {
    var builder = new Builder();
    for (int i = 0; i < names.size(); i++) builder.append(names.get(i), values.get(i));
    return builder.build();
  }

  public int size() {
    return ranges.length / 2;
  }

  public boolean isEmpty() {
    return ranges.length == 0;
  }

  public String name(int i) {
    if (names != null) return names[i];
    // Behind the opening brace, or the comma that follows the value before.
    return new JsonReader(text, i == 0 ? 1 : ranges[2 * i - 1] + 1).string();
  }

  /// The place of a name, -1 if there is none.
  public int indexOf(String name) {
    if (names != null) return Names.indexOf(names, names.length, name);
    for (int i = size() - 1; i >= 0; i--) if (name(i).equals(name)) return i;
    return -1;
  }

  /// The text of the value. Not to be written to: a large value is the same array for as long as
  /// any caller holds it.
  public byte[] value(int i) {
    byte[] known = knownValue(i);
    if (known != null) return known;
    byte[] value = Arrays.copyOfRange(text, ranges[2 * i], ranges[2 * i + 1]);
    if (value.length >= LARGE_BYTES) remember(i, size(), value);
    return value;
  }

  /// Appends the text of a value, without a copy between.
  public void appendValueTo(TextBuilder to, int i) {
    byte[] known = knownValue(i);
    if (known != null) to.append(known);
    else to.append(text, ranges[2 * i], ranges[2 * i + 1]);
  }

  /// The array of a large value, `null` if there is none yet. The value is in the text then.
  byte[] knownValue(int i) {
    return shared != null ? shared[i] : copy(i);
  }

  private byte[] copy(int slot) {
    Copy[] all = copies;
    Copy copy = all == null ? null : all[slot];
    return copy == null ? null : copy.bytes.get();
  }

  private void remember(int slot, int slots, byte[] bytes) {
    Copy[] all = copies;
    if (all == null) copies = all = new Copy[slots];
    all[slot] = new Copy(new WeakReference<>(bytes));
  }

  /// How many bytes the text of the value has.
  public int length(int i) {
    if (shared != null && shared[i] != null) return shared[i].length;
    return ranges[2 * i + 1] - ranges[2 * i];
  }

  /// A number that tells the text of a value from most others, on every JVM the same.
  ///
  /// @param checksum for long ones; its state before does not matter
  public long digest(int i, Checksum checksum) {
    int from = ranges[2 * i];
    int to = ranges[2 * i + 1];
    if (length(i) > SHORT_BYTES) {
      byte[] known = knownValue(i);
      checksum.reset();
      if (known != null) checksum.update(known, 0, known.length);
      else checksum.update(text, from, to - from);
      return checksum.getValue();
    }
    long sum = 0;
    for (int at = from; at < to; at++) sum = 31 * sum + text[at];
    return sum;
  }

  /// Whether a member has this value.
  public boolean hasValue(int i, byte[] value) {
    byte[] known = knownValue(i);
    if (known != null) return Arrays.equals(known, value);
    return Arrays.equals(text, ranges[2 * i], ranges[2 * i + 1], value, 0, value.length);
  }

  /// Whether a member has the value of another object's member.
  public boolean hasValue(int i, JsonObject other, int member) {
    byte[] known = other.knownValue(member);
    if (known != null) return hasValue(i, known);
    known = knownValue(i);
    if (known != null) return other.hasValue(member, known);
    int from = other.ranges[2 * member];
    int to = other.ranges[2 * member + 1];
    return Arrays.equals(text, ranges[2 * i], ranges[2 * i + 1], other.text, from, to);
  }

  /// The whole object as canonical text. Not to be written to.
  public byte[] text() {
    if (shared == null) return text;
    byte[] known = copy(0);
    if (known != null) return known;
    byte[] joined = new byte[textLength()];
    foldText(0, (at, piece, from, to) -> put(piece, from, to, joined, at));
    remember(0, 1, joined);
    return joined;
  }

  /// Adds a piece of text to a result. Must not write to the piece.
  public interface TextFold<T> {
    /// The piece is at the offsets `from` (inclusive) to `to` (exclusive), and is valid UTF-8.
    T add(T result, byte[] piece, int from, int to);
  }

  /// Passes the pieces of [#text] to a function in their order, without joining them.
  public <T> T foldText(T empty, TextFold<T> fold) {
    T result = empty;
    int from = 0;
    for (int i = 0; shared != null && i < shared.length; i++) {
      if (shared[i] == null) continue;
      result = fold.add(result, text, from, ranges[2 * i]);
      result = fold.add(result, shared[i], 0, shared[i].length);
      from = ranges[2 * i];
    }
    return fold.add(result, text, from, text.length);
  }

  /// The length of [#text] in bytes, without joining it.
  public int textLength() {
    int length = text.length;
    for (int i = 0; shared != null && i < shared.length; i++)
      if (shared[i] != null) length = Math.addExact(length, shared[i].length);
    return length;
  }

  /// How many bytes of the text are in large values that another object has at the same place, as
  /// the same array.
  @SuppressWarnings("ReferenceEquality") // Equal copies take their room twice.
  public int bytesSharedWith(JsonObject other) {
    if (shared == null || other.shared == null) return 0;
    int bytes = 0;
    for (int i = 0; i < Math.min(size(), other.size()); i++)
      if (shared[i] != null && shared[i] == other.shared[i]) bytes += shared[i].length;
    return bytes;
  }

  /// @return the offset in `target` after the copied bytes
  private static int put(byte[] source, int from, int to, byte[] target, int at) {
    System.arraycopy(source, from, target, at, to - from);
    return at + to - from;
  }

  /// The same members, each with its value from `other` if that has a member of the same name.
  public JsonObject withValuesOf(JsonObject other) {
    var result = new Builder();
    for (int i = 0; i < size(); i++) {
      int at = other.indexOf(name(i));
      result.append(name(i), at < 0 ? this : other, at < 0 ? i : at);
    }
    return result.build();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof JsonObject that && Arrays.equals(text(), that.text());
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(text());
  }

  @Override
  public String toString() {
    return new String(text(), UTF_8);
  }

  /// Puts an object together from names and canonical values. It keeps the arrays of the values,
  /// which must not be written to afterward, and allocates the text once, at its exact size.
  public static final class Builder {
    private String[] names = new String[4];
    private byte[][] sources = new byte[4][];

    /// Start and end of each value in its source. A large value is all of its source.
    private int[] ranges = new int[8];

    private int size;

    /// Of a name that comes twice the last value counts, in the place of the first.
    static JsonObject lastWins(JsonObject object) {
      Map<String, Integer> last = HashMap.newHashMap(object.size());
      for (int i = 0; i < object.size(); i++) last.put(object.name(i), i);
      var builder = new Builder();
      for (int i = 0; i < object.size(); i++) {
        Integer value = last.remove(object.name(i));
        if (value != null) builder.append(object.name(i), object, value);
      }
      return builder.build();
    }

    /// Whether there is a member of this name. Takes time in proportion to their number.
    public boolean has(String name) {
      return Names.indexOf(names, size, name) >= 0;
    }

    /// Adds a member. There must be none of this name yet.
    ///
    /// @param value canonical text
    public Builder append(String name, byte[] value) {
      return append(name, value, 0, value.length);
    }

    /// Adds a member with the value of another object's member, without a copy between.
    public Builder append(String name, JsonObject source, int i) {
      if (source.length(i) >= LARGE_BYTES) return append(name, source.value(i));
      return append(name, source.text, source.ranges[2 * i], source.ranges[2 * i + 1]);
    }

    private Builder append(String name, byte[] source, int from, int to) {
      if (size == names.length) {
        names = Arrays.copyOf(names, 2 * size);
        sources = Arrays.copyOf(sources, 2 * size);
        ranges = Arrays.copyOf(ranges, 4 * size);
      }
      names[size] = name;
      sources[size] = source;
      ranges[2 * size] = from;
      ranges[2 * size++ + 1] = to;
      return this;
    }

    public JsonObject build() {
      if (size == 0) return EMPTY;
      byte[] text = new byte[lengthWithoutLargeValues()];
      int[] places = new int[2 * size];
      byte[][] shared = null;
      int at = 0;
      for (int i = 0; i < size; i++) {
        text[at++] = (byte) (i == 0 ? '{' : ',');
        at = putName(names[i], text, at);
        text[at++] = ':';
        places[2 * i] = at;
        if (length(i) < LARGE_BYTES) {
          at = put(sources[i], ranges[2 * i], ranges[2 * i + 1], text, at);
        } else {
          if (shared == null) shared = new byte[size][];
          shared[i] = sources[i];
        }
        places[2 * i + 1] = at;
      }
      text[at] = '}';
      return new JsonObject(text, Names.list(names, size), places, shared);
    }

    private int length(int i) {
      return ranges[2 * i + 1] - ranges[2 * i];
    }

    private int lengthWithoutLargeValues() {
      // A colon, and a comma or the opening brace, for each member; and the closing brace.
      long length = 2L * size + 1;
      for (int i = 0; i < size; i++) {
        length += Json.isPlain(names[i]) ? names[i].length() + 2 : Json.quote(names[i]).length;
        if (length(i) < LARGE_BYTES) length += length(i);
      }
      return Math.toIntExact(length);
    }

    private static int putName(String name, byte[] text, int from) {
      if (!Json.isPlain(name)) {
        byte[] quoted = Json.quote(name);
        return put(quoted, 0, quoted.length, text, from);
      }
      int at = from;
      text[at++] = '"';
      for (int i = 0; i < name.length(); i++) text[at++] = (byte) name.charAt(i);
      text[at++] = '"';
      return at;
    }
  }
}
