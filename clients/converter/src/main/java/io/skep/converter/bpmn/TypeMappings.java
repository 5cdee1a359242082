package io.skep.converter.bpmn;

import static io.skep.converter.TypeVariables.SUFFIX;

import io.skep.converter.juel.Feel;
import io.skep.converter.xml.Element;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The Spring Boot starter and `/engine-rest` keep the Java type of a variable `NAME` in the
/// variable `NAME__type`. A mapping that copies a variable has to copy its type too.
final class TypeMappings {
  private static final Pattern VARIABLE = Pattern.compile("=?(?:juel\\()?([^()]+)\\)?");

  private TypeMappings() {}

  /// The variable, if an expression does nothing but read one.
  static Optional<String> variableIn(String feel) {
    Matcher variable = VARIABLE.matcher(feel);
    return variable.matches() && Feel.isPlainName(variable.group(1))
        ? Optional.of(variable.group(1))
        : Optional.empty();
  }

  /// The FEEL for the type of a loop's item, which has no type variable. The starter takes it from
  /// the type of the collection, such as `java.util.ArrayList<java.lang.Long>`.
  ///
  /// @param scope the element that reads the variable
  /// @return empty if the variable is no item of a collection that a variable holds
  static Optional<String> ofItem(String variable, Element scope) {
    for (Element at = scope; at != null; at = at.parent()) {
      Element loop = loopOf(at);
      if (loop != null && loop.get("inputElement").equals(variable))
        return variableIn(loop.get("inputCollection")).map(list -> itemType(variable, list));
    }
    return Optional.empty();
  }

  /// The hints that the collection has for the item, such as a decimal's scale, and the element
  /// type. In nested loops, the counter is that of the innermost.
  private static String itemType(String item, String list) {
    String type = list + SUFFIX;
    String position =
        "(if %2$s[loopCounter] = %1$s then loopCounter else index of(%2$s, %1$s)[1])"
            .formatted(Feel.name(item), list);
    String hints =
        "for _hint in split(substring before(substring(%s, 2), \"}\"), \";\") return if matches(_hint, \"^/\" + string(%s - 1) + \"[^0-9]\") then replace(_hint, \"^/[0-9]+\", \"\") else null"
            .formatted(type, position);
    return "if %1$s != null and starts with(%1$s, \"{\") then \"{\" + string join(%2$s, \";\") + \"}\" + get or else(%3$s, \"\") else %3$s"
        .formatted(type, hints, elementType(type));
  }

  private static String elementType(String type) {
    return "if %1$s != null and matches(%1$s, \"<.+>$\") then replace(%1$s, \"^[^<]*<|>$\", \"\") else null"
        .formatted(type);
  }

  /// The name of the item of an activity's own loop, which has been converted; empty for none.
  static String itemOf(Element activity) {
    Element loop = loopOf(activity);
    return loop == null ? "" : loop.get("inputElement");
  }

  private static @Nullable Element loopOf(Element activity) {
    Element loop = activity.child("multiInstanceLoopCharacteristics");
    return loop == null ? null : Model.findZeebe(loop, "loopCharacteristics");
  }
}
