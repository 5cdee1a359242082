package io.skep.domain.access.caller;

import static io.skep.domain.access.MaskedVariables.MASK_JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.access.MaskedVariables;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.variable.VariableFilter;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonReader;
import io.skep.domain.search.QueryRejectedException;
import java.util.Arrays;
import java.util.HashSet;
import org.jspecify.annotations.Nullable;

/// Filters the values that a caller sends for personal variables. The mask itself is never stored,
/// for any caller, because it stands for a value that the sender has not seen.
///
/// @param personal the variables that are masked for some callers, not necessarily for this one
/// @param overwrite what happens to this caller's other values for these variables
/// @param protectsCopies whether the mask is skipped for every variable. A mapped copy of a
///   personal variable is masked too, and can have any name
public record MaskGuard(MaskedVariables personal, Overwrite overwrite, boolean protectsCopies)
    implements VariableFilter {
  /// No variable is personal.
  public static final MaskGuard NONE = new MaskGuard(MaskedVariables.NONE, Overwrite.ALLOW);

  private static final byte[] MASK_BYTES = MASK_JSON.getBytes(UTF_8);

  /// The guard of a caller who sees masks.
  public MaskGuard(MaskedVariables personal, Overwrite overwrite) {
    this(personal, overwrite, !personal.isEmpty());
  }

  /// What happens to a value that would replace a masked one.
  public enum Overwrite {
    /// It is stored.
    ALLOW,
    /// It is left out, and the rest of the command runs.
    IGNORE,
    /// The whole command is refused.
    REJECT
  }

  /// For callers who see the values, and for variables that replace none, as in a new instance.
  @Override
  public MaskGuard allowingOverwrite() {
    return new MaskGuard(personal, Overwrite.ALLOW, /* protectsCopies */ false);
  }

  /// The variables that may be stored; the same object if all of them may.
  ///
  /// @throws QueryRejectedException `FORBIDDEN` as [Overwrite#REJECT] says; `INVALID_ARGUMENT` if
  ///   the mask is inside an object or a list that would replace a personal variable
  @Override
  public JsonObject filter(JsonObject variables) {
    // Most commands end here, without the cost of matching each name.
    if (overwrite == Overwrite.ALLOW && !hasMaskText(variables.text())) return variables;
    JsonObject.Builder kept = null;
    for (int i = 0; i < variables.size(); i++) {
      if (isStored(variables, i)) {
        if (kept != null) kept.append(variables.name(i), variables, i);
      } else if (kept == null) {
        kept = new JsonObject.Builder();
        for (int k = 0; k < i; k++) kept.append(variables.name(k), variables, k);
      }
    }
    return kept == null ? variables : kept.build();
  }

  /// Returns the variables to store if `sent` replaces `previous` as a whole, as a draft does:
  /// those that [#filter] accepts, and the previous value of each personal variable whose mask was
  /// sent or that this caller may not overwrite.
  ///
  /// @throws QueryRejectedException as [#filter] does
  public JsonObject replacement(JsonObject previous, JsonObject sent) {
    JsonObject accepted = filter(sent);
    var sentAsMask = new HashSet<String>();
    for (int i = 0; i < sent.size(); i++)
      if (sent.hasValue(i, MASK_BYTES)) sentAsMask.add(sent.name(i));
    var all = new JsonObject.Builder();
    for (int i = 0; i < accepted.size(); i++) all.append(accepted.name(i), accepted, i);
    for (int i = 0; i < previous.size(); i++) {
      String name = previous.name(i);
      if (sentAsMask.contains(name)
          ? skips(name, MASK_BYTES)
          : personal.has(name) && overwrite != Overwrite.ALLOW) all.append(name, previous, i);
    }
    return all.build();
  }

  private static boolean hasMaskText(byte[] json) {
    int length = MASK_BYTES.length;
    for (int at = 0; at + length <= json.length; at++)
      if (json[at + 1] == '[' && Arrays.equals(json, at, at + length, MASK_BYTES, 0, length))
        return true;
    return false;
  }

  /// Whether [#filter] leaves out this variable without an error.
  ///
  /// @param value canonical JSON
  public boolean skips(String name, byte[] value) {
    boolean isMask = Arrays.equals(value, MASK_BYTES);
    return personal.has(name) ? overwrite == Overwrite.IGNORE || isMask : protectsCopies && isMask;
  }

  private boolean isStored(JsonObject variables, int i) {
    String name = variables.name(i);
    if (!personal.has(name)) return !(protectsCopies && variables.hasValue(i, MASK_BYTES));
    if (overwrite == Overwrite.IGNORE || variables.hasValue(i, MASK_BYTES)) return false;
    if (overwrite == Overwrite.REJECT) {
      throw new QueryRejectedException(
          Rejection.Reason.FORBIDDEN,
          "Expected no value for the variable '%s', which is masked for the caller, but there is one. Leave it out, or ask for the permission %s"
              .formatted(name, MaskedVariables.REVEAL));
    }
    if (maskedIn(variables.value(i), name) == null) return true;
    throw new QueryRejectedException(
        Rejection.Reason.INVALID_ARGUMENT,
        "Expected a new value for the variable '%s', but a part of it is the mask %s. Send the whole value, or leave the variable out"
            .formatted(name, MASK_JSON));
  }

  /// The name of a personal variable that has the mask for its value or a part of it, at any depth
  /// of a document such as an exported instance; `null` if there is none.
  public @Nullable String maskedIn(JsonObject document) {
    return personal.isEmpty() ? null : maskedIn(document.text(), null);
  }

  private @Nullable String maskedIn(byte[] json, @Nullable String variable) {
    return maskedIn(json, new JsonReader(json), variable);
  }

  /// @param variable the personal variable that the next value belongs to, if any
  private @Nullable String maskedIn(byte[] json, JsonReader reader, @Nullable String variable) {
    char kind = reader.peek();
    if (kind != '{' && kind != '[') {
      int from = reader.position();
      reader.skip();
      boolean isMask =
          Arrays.equals(json, from, reader.position(), MASK_BYTES, 0, MASK_BYTES.length);
      return isMask ? variable : null;
    }
    reader.enter();
    while (reader.next()) {
      String name = kind == '{' ? reader.name() : null;
      boolean begins = variable == null && name != null && personal.has(name);
      String found = maskedIn(json, reader, begins ? name : variable);
      if (found != null) return found;
    }
    return null;
  }
}
