package io.skep.converter.juel;

import static io.skep.converter.juel.Feel.Type.ANY;
import static io.skep.converter.juel.Feel.Type.BOOLEAN;
import static io.skep.converter.juel.Feel.Type.DOUBLE;
import static io.skep.converter.juel.Feel.Type.MOMENT;
import static io.skep.converter.juel.Feel.Type.NUMBER;
import static io.skep.converter.juel.Feel.Type.STRING;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Translates one expression from JUEL into FEEL.
///
/// Where JUEL gives a value, the FEEL gives the same one, if variables have the types that they are
/// used as; else there is a doubt. Where JUEL throws, as for an unknown variable, FEEL may go on.
public final class Translator {
  private static final Set<String> SCOPES = Set.of("execution", "task", "variableContext");
  private static final Set<String> OF_THE_ENGINE =
      Set.of("externalTask", "connector", "caseExecution", "authenticatedUserId", "variableScope");
  private static final Set<String> READERS = Set.of("getVariable", "getVariableLocal");

  /// An expression in FEEL.
  ///
  /// @param doubts clauses that say how the meaning may differ
  /// @param variables the names that it reads
  public record Translation(Feel feel, List<String> doubts, Set<String> variables) {}

  private final Map<String, Feel> replacements;
  private final Set<String> doubts = new LinkedHashSet<>();
  private final Set<String> variables = new LinkedHashSet<>();
  private final Operators operators = new Operators(doubts);
  private final Methods methods = new Methods(operators, doubts);

  private Translator(Map<String, Feel> replacements) {
    this.replacements = replacements;
  }

  /// Translates a parsed expression.
  ///
  /// @param replacements what stands for names such as `loopCounter`, and for properties such as
  ///   `execution.currentActivityId`
  /// @throws UntranslatableException if it needs Java, or the engine's objects
  public static Translation translate(Juel expression, Map<String, Feel> replacements) {
    var translator = new Translator(replacements);
    Feel feel = translator.feel(expression);
    return new Translation(feel, List.copyOf(translator.doubts), translator.variables);
  }

  private Feel feel(Juel expression) {
    return switch (expression) {
      case Juel.Null _ -> Feel.NULL;
      case Juel.Bool(boolean value) -> value ? Operators.TRUE : Operators.FALSE;
      case Juel.Numeral(var value, boolean isWhole) ->
          Feel.atom(value.toPlainString(), isWhole ? NUMBER : DOUBLE);
      case Juel.Text(String value) -> Feel.string(value);
      case Juel.Name(String name) -> {
        if (SCOPES.contains(name) || OF_THE_ENGINE.contains(name))
          throw new UntranslatableException("it uses the engine's object '" + name + "'");
        yield variable(name);
      }
      case Juel.Member(Juel.Name(String scope), Juel.Text(String key)) when isScope(scope) ->
          property(scope, key);
      case Juel.Member(Juel target, Juel key) -> methods.member(feel(target), feel(key));
      case Juel.Method(Juel.Name(String scope), String name, var arguments) when isScope(scope) ->
          ofScope(scope, name, arguments);
      case Juel.Method(Juel target, String name, var arguments) -> method(target, name, arguments);
      case Juel.Function(String name, var arguments) -> function(name, arguments);
      case Juel.Unary(String operator, Juel operand) -> operators.unary(operator, feel(operand));
      case Juel.Binary(String operator, Juel left, Juel right) ->
          operators.binary(operator, feel(left), feel(right));
      case Juel.Choice(Juel condition, Juel then, Juel otherwise) ->
          Feel.choice(operators.asBoolean(feel(condition)), feel(then), feel(otherwise));
      case Juel.Template(var parts) ->
          parts.stream()
              .map(part -> operators.asText(feel(part)))
              .reduce((left, right) -> left.calculate("+", right, STRING))
              .orElseThrow();
    };
  }

  private static boolean isScope(String name) {
    return SCOPES.contains(name);
  }

  private Feel variable(String name) {
    variables.add(name);
    Feel replacement = replacements.get(name);
    if (replacement != null) return replacement;
    if (name.matches("nrOf(Active|Completed)?Instances"))
      throw new UntranslatableException(name + " is known to completion conditions only");
    if (name.equals("loopCounter"))
      doubts.add("a loopCounter that a parent process passes down counts from 1 here, not from 0");
    return Feel.any(Feel.name(name));
  }

  private Feel method(Juel target, String name, List<Juel> arguments) {
    // A bean's method says more than the engine's object among its arguments.
    if (arguments.stream().anyMatch(each -> each instanceof Juel.Name(var n) && isScope(n)))
      throw Methods.unknown(name);
    return methods.method(feel(target), name, arguments.stream().map(this::feel).toList());
  }

  private Feel property(String scope, String name) {
    Feel replacement = replacements.get(scope + "." + name);
    if (replacement != null) return replacement;
    return switch (name) {
      case "businessKey", "processBusinessKey" ->
          Feel.any("camunda.processInstance.businessId").as(STRING);
      case "processInstanceId" -> Feel.atom("string(camunda.processInstance.key)", STRING);
      default -> throw new UntranslatableException("it uses " + scope + "." + name);
    };
  }

  private Feel ofScope(String scope, String method, List<Juel> arguments) {
    if (arguments.isEmpty() && method.matches("get[A-Z]\\w*"))
      return property(scope, Character.toLowerCase(method.charAt(3)) + method.substring(4));
    boolean isTest = method.matches("hasVariable(Local)?|containsVariable");
    if (!isTest && !READERS.contains(method)) throw Methods.unknown(scope + "." + method);
    if (arguments.isEmpty() || !(arguments.getFirst() instanceof Juel.Text(String name)))
      throw new UntranslatableException("it computes the name of a variable");
    if (method.endsWith("Local")) doubts.add("FEEL sees the variables of outer scopes too");
    if (!isTest) return variable(name);
    doubts.add("a variable whose value is null counts as missing");
    return variable(name).compare("!=", Feel.NULL).as(BOOLEAN);
  }

  private Feel function(String name, List<Juel> arguments) {
    if (arguments.isEmpty() && (name.equals("now") || name.equals("dateTime")))
      return Feel.call(MOMENT, "now");
    if (arguments.size() != 1 || !(name.equals("S") || name.equals("JSON")))
      throw new UntranslatableException("it calls the function " + name + "()");
    Feel value = feel(arguments.getFirst());
    Feel parsed = Feel.call(ANY, "from json", value).nullable();
    return value.type() == STRING ? parsed : Feel.choice(value.isA("string"), parsed, value);
  }
}
