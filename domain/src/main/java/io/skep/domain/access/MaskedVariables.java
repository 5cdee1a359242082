package io.skep.domain.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.process.camunda7.Camunda7Rules;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.Wildcards;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The variables whose values are hidden from a caller, who sees [#MASK] instead.
///
/// @param patterns match whole names, case-sensitively; see [Wildcards]
public record MaskedVariables(List<String> patterns) {
  /// Nothing is masked.
  public static final MaskedVariables NONE = new MaskedVariables(List.of());

  /// The permit to see masked values.
  public static final Permit REVEAL = new Permit(ResourceType.PERSONAL_DATA, PermissionType.REVEAL);

  /// The text that replaces a masked value.
  public static final String MASK = "[masked]";

  /// [#MASK] as canonical JSON.
  public static final String MASK_JSON = "\"" + MASK + "\"";

  /// The text that replaces an incident's message if that may quote a masked value.
  public static final String MASKED_MESSAGE =
      "The message is " + MASK + ", because it may quote a masked variable.";

  public MaskedVariables {
    patterns = List.copyOf(patterns);
  }

  /// Returns these masks, and masks for the variables with exactly these names.
  public MaskedVariables with(List<String> names) {
    return new MaskedVariables(
        Stream.concat(patterns.stream(), names.stream().map(Wildcards::exactly)).toList());
  }

  /// Whether nothing is masked.
  public boolean isEmpty() {
    return patterns.isEmpty();
  }

  /// Whether the variable of this name is masked, also if a command marks it as local.
  public boolean has(String name) {
    String local = Camunda7Rules.LOCAL;
    return matches(name) || (name.startsWith(local) && matches(name.substring(local.length())));
  }

  /// Whether any of these variables is masked.
  ///
  /// @param names `null` for none
  public boolean hasAny(@Nullable List<String> names) {
    return names != null && names.stream().anyMatch(this::has);
  }

  private boolean matches(String name) {
    for (String pattern : patterns) if (Wildcards.matches(pattern, name)) return true;
    return false;
  }

  /// Returns the variables with each masked value replaced by the mask.
  public JsonObject mask(JsonObject variables) {
    var masked = new JsonObject.Builder();
    for (int i = 0; i < variables.size(); i++) {
      String name = variables.name(i);
      if (has(name)) masked.append(name, MASK_JSON.getBytes(UTF_8));
      else masked.append(name, variables, i);
    }
    return masked.build();
  }
}
