package io.skep.analysis.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.analysis.form.FormComponent;
import io.skep.domain.encoding.SavedText;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonSyntaxException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The variables that a form sets, and the names that it shows.
///
/// @param mentioned the words in its expressions and templates
record FormFields(List<Field> fields, Set<String> mentioned) {
  private static final Pattern WORD = Pattern.compile("[\\p{L}_][\\p{L}\\d_]*+");
  private static final Pattern EXPRESSION =
      Pattern.compile("\"=(?:[^\"\\\\]++|\\\\.)*+\"|\\{\\{[^{}]*+}}");

  /// @param path the variable and the properties that it sets
  /// @param type such as `checkbox`
  /// @param options the values of a list that the form contains
  record Field(
      String id, List<String> path, String type, List<String> options, boolean isEditable) {
    String key() {
      return String.join(".", path);
    }
  }

  /// Returns `null` if the content is not a form whose fields are all known.
  static @Nullable FormFields of(byte[] content) {
    try {
      JsonObject form = JsonObject.parse(SavedText.jsonInUtf8(content));
      var result = new FormFields(new ArrayList<>(), new HashSet<>());
      for (FormComponent component : FormComponent.allOf(form)) {
        // The variable of a list is the list as a whole.
        if (component.containers().stream().anyMatch(FormComponent::isList)) continue;
        if (component.isTooDeep()) return null;
        result.add(component);
      }
      for (Matcher text = EXPRESSION.matcher(new String(form.text(), UTF_8)); text.find(); )
        WORD.matcher(text.group().replace("\\n", " "))
            .results()
            .forEach(word -> result.mentioned.add(word.group()));
      return result;
    } catch (JsonSyntaxException _) {
      return null;
    }
  }

  private void add(FormComponent component) {
    mentioned.add(component.text("valuesKey"));
    boolean isGroup = component.isContainer() && !component.isList();
    if (isGroup || component.key().isEmpty() || component.type().equals("button")) return;
    fields.add(
        new Field(
            component.text("id"),
            List.of(component.fullKey().split("\\.", -1)),
            component.type(),
            component.options(),
            !component.isSet("disabled") && !component.isSet("readonly")));
  }
}
