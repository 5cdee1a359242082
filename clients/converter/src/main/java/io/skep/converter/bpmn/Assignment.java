package io.skep.converter.bpmn;

import io.skep.converter.juel.Feel;
import io.skep.converter.juel.Juel;
import io.skep.converter.juel.JuelParser;
import io.skep.converter.juel.UntranslatableException;
import io.skep.converter.xml.Element;
import org.jspecify.annotations.Nullable;

/// `execution.setVariable('variable', value)`.
record Assignment(String variable, Juel value) {

  /// Null for any other expression.
  static @Nullable Assignment of(Juel syntax) {
    return syntax instanceof Juel.Method(Juel.Name(String scope), String method, var arguments)
            && scope.equals("execution")
            && method.equals("setVariable")
            && arguments.size() == 2
            && arguments.getFirst() instanceof Juel.Text(String name)
        ? new Assignment(name, arguments.getLast())
        : null;
  }

  /// Null unless a script in JavaScript or Groovy is one assignment of a text, number or boolean.
  static @Nullable Assignment ofConstant(Element script) {
    String source = script.text().replaceFirst(";$", "");
    // Interpolation, escapes and octal numbers mean something else in JUEL.
    if (!script.get("scriptFormat").matches("(?i)javascript|js|ecmascript|groovy")
        || !script.get("resource").isEmpty()
        || source.matches("(?s).*([$\\\\]|,\\s*0\\d).*")) return null;
    try {
      Assignment found = of(JuelParser.parseBare(source));
      if (found == null || !Feel.isPlainName(found.variable)) return null;
      return switch (found.value) {
        case Juel.Text _, Juel.Numeral _, Juel.Bool _ -> found;
        default -> null;
      };
    } catch (UntranslatableException _) {
      return null;
    }
  }
}
