package io.skep.domain.engine.operation.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.Feature;
import io.skep.domain.engine.HeapLimits;
import io.skep.domain.engine.Turn;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonReader;
import io.skep.domain.time.TimeFormats;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A JSON value of an imported instance, possibly absent, with its path. If the value has the wrong
/// type, an accessor records an error in [Findings] and returns a fallback, so that one pass finds
/// all errors.
final class Given {
  /// The maximum nesting of objects and arrays, excluding variables. Bounds every recursion.
  static final int MAX_DEPTH = 500;

  /// The maximum number of values in an instance, excluding variables. Lower on a small heap.
  static final int MAX_VALUES = 400_000;

  /// The end of the year 9999.
  static final long LAST_TIME_MS = 253_402_300_799_999L;

  /// Members with user-defined content, which stays unparsed.
  private static final Set<String> OPAQUE =
      Set.of("variables", "items", "headers", "draft", "corrections", "occurredWith", "notes");

  private static final byte[] NULL = Json.nullValue();
  private static final int QUOTED_CHARACTERS = 80;

  private final Findings findings;
  private final @Nullable Given parent;

  /// `null` in an array.
  private final @Nullable String name;

  private final int index;
  private byte[] text = NULL;
  private int from;
  private int to = NULL.length;
  private List<Given> parts = List.of();
  private boolean isRead;
  private boolean isSkipped;

  /// Whether an offset may lack its colon.
  private boolean isLenient;

  private Given(Findings findings, @Nullable Given parent, @Nullable String name, int index) {
    this.findings = findings;
    this.parent = parent;
    this.name = name;
    this.index = index;
    isLenient = parent != null && parent.isLenient;
  }

  static Given parse(JsonObject instance, Turn turn, Findings findings) {
    var root = new Given(findings, null, "$", 0);
    root.isLenient = turn.has(Feature.INPUT_FORMATS);
    HeapLimits limits = turn.limits();
    int most = limits.scaled(MAX_VALUES);
    if (root.read(instance.text(), new JsonReader(instance.text()), 1, most) < 0)
      root.fault("Expected at most %d values other than variables, but there are more", most);
    return root;
  }

  /// @param room how many more values may be read
  /// @return the remaining room; negative if it ran out, in which case the rest is not read
  private int read(byte[] all, JsonReader in, int depth, int room) {
    text = all;
    from = in.position();
    int left = room - 1;
    boolean isObject = in.peek() == '{';
    if (!(isObject || in.peek() == '[') || (name != null && OPAQUE.contains(name))) {
      in.skip();
    } else if (depth > MAX_DEPTH) {
      fault("Expected at most %d levels of nesting, but there are more", MAX_DEPTH);
      in.skip();
    } else {
      parts = new ArrayList<>();
      in.enter();
      while (left >= 0 && in.next()) {
        var part = new Given(findings, this, isObject ? in.name() : null, parts.size());
        parts.add(part);
        left = part.read(all, in, depth + 1, left);
      }
    }
    to = in.position();
    return left;
  }

  static boolean isNumber(char first) {
    return first == '-' || (first >= '0' && first <= '9');
  }

  private char kind() {
    return (char) text[from];
  }

  private byte[] bytes() {
    return Arrays.copyOfRange(text, from, to);
  }

  String path() {
    if (parent == null) return "$";
    if (index < 0) return parent.path() + name;
    return parent.path() + (name == null ? "[" + index + "]" : "." + name);
  }

  boolean isAbsent() {
    return kind() == 'n';
  }

  /// A member of this object. It is absent if there is none.
  Given get(String member) {
    if (kind() != '{' && !isAbsent()) expected("an object");
    for (Given part : parts) {
      if (!member.equals(part.name)) continue;
      part.isRead = true;
      return part;
    }
    return new Given(findings, this, member, 0);
  }

  /// Returns an absent value with the path of an event that this list omits.
  Given unlisted(String eventId) {
    return new Given(findings, this, "[?(@.eventId=='" + eventId + "')]", -1);
  }

  boolean has(String member) {
    return !get(member).isAbsent();
  }

  /// The items of this array; none if it is absent.
  List<Given> items() {
    if (kind() != '[') return otherwise("an array", List.of());
    for (Given part : parts) {
      part.isRead = true;
      if (part.isAbsent()) part.expected("an item");
    }
    return parts;
  }

  String text(String fallback) {
    return kind() == '"' ? Json.unquote(bytes()) : otherwise("a string", fallback);
  }

  List<String> texts() {
    return items().stream().map(item -> item.text("")).toList();
  }

  /// Reads an ID of the source system; empty if there is none.
  String id() {
    String id = isNumber(kind()) ? Json.wholeNumber(bytes()) : text("");
    if (id != null && id.length() <= ImportId.MAX_LENGTH) return id;
    return otherwise("a whole number or at most " + ImportId.MAX_LENGTH + " characters", "");
  }

  boolean flag() {
    return kind() == 't' || (kind() != 'f' && otherwise("true or false", false));
  }

  int integer(int fallback, int min, int max) {
    Long number = number();
    if (number != null && number >= min && number <= max) return Math.toIntExact(number);
    return otherwise("a whole number from " + min + " to " + max, fallback);
  }

  private @Nullable Long number() {
    String digits = isNumber(kind()) ? Json.wholeNumber(bytes()) : null;
    return digits == null ? null : Long.valueOf(digits);
  }

  /// Epoch milliseconds.
  long time(long fallback) {
    Long number = number();
    if (number != null) return number;
    try {
      var format = isLenient ? TimeFormats.WITH_OFFSET : DateTimeFormatter.ISO_OFFSET_DATE_TIME;
      if (kind() == '"') return OffsetDateTime.parse(text(""), format).toInstant().toEpochMilli();
    } catch (DateTimeException | ArithmeticException e) {
      // Reported below, with the value.
    }
    return otherwise("a time such as 2026-01-01T09:00:00Z, or epoch milliseconds", fallback);
  }

  /// The format of a time that may name its zone.
  DateTimeFormatter zonedFormat() {
    return isLenient ? TimeFormats.WITH_ZONE : DateTimeFormatter.ISO_ZONED_DATE_TIME;
  }

  /// Reads a time from 1970 to 9999, in epoch milliseconds.
  long pastTime(long fallback) {
    long ms = time(fallback);
    return ms > 0 && ms <= LAST_TIME_MS ? ms : otherwise("a time from 1970 to 9999", fallback);
  }

  /// Reads an enum constant; `null` if the value is absent or not among the choices.
  <E extends Enum<E>> @Nullable E oneOf(List<E> choices) {
    if (isAbsent()) return null;
    String given = text("");
    for (E choice : choices) if (choice.name().equals(given)) return choice;
    expected("one of " + choices);
    return null;
  }

  /// Reads an object with user-defined members; empty if it is absent.
  JsonObject object() {
    return kind() == '{' ? JsonObject.parse(bytes()) : otherwise("an object", JsonObject.empty());
  }

  /// Reads an array with user-defined items as JSON text; `null` if it is absent.
  byte @Nullable [] array() {
    if (kind() == '[') return bytes();
    if (!isAbsent()) expected("an array");
    return null;
  }

  private <T> T otherwise(String expected, T fallback) {
    if (!isAbsent()) expected(expected);
    return fallback;
  }

  /// Records an error that quotes the actual value.
  void expected(String what) {
    int length = Math.min(to - from, QUOTED_CHARACTERS);
    String value = new String(text, from, length, UTF_8) + (length < to - from ? "..." : "");
    fault("Expected %s, but %s", what, isAbsent() ? "there is none" : "it is " + value);
  }

  @SuppressWarnings("AnnotateFormatMethod") // the domain has no such annotation
  void fault(String format, Object... values) {
    findings.fault(this, String.format(Locale.ROOT, format, values));
  }

  /// Records the value that Skep derived for this path.
  void workedOut(String what) {
    findings.workedOut(this, what);
  }

  /// Skips the rest of this value, so that its unread members are not reported as unknown.
  void skip() {
    isSkipped = true;
  }

  /// Records an error for each member that was never read, unless it is empty.
  void refuseRest() {
    if (isSkipped) return;
    for (Given part : parts) {
      if (part.isRead) part.refuseRest();
      else if (part.name != null && !part.isEmpty() && !part.name.equals("notes"))
        part.fault(
            "Expected only fields of the import format, but '%s' is unknown, repeated, or not allowed for this type and state",
            part.name);
    }
  }

  private boolean isEmpty() {
    return isAbsent() || kind() == 'f' || ((kind() == '[' || kind() == '{') && to - from == 2);
  }
}
