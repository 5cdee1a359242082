package io.skep.converter.bpmn;

import io.skep.converter.juel.Juel;
import io.skep.converter.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the values whose Java type is lost if FEEL computes them, and the places where the Spring
/// Boot starter cannot compute them instead.
final class JavaTypes {
  private static final Juel EXECUTION = new Juel.Name("execution");
  private static final Pattern COUNTER = Pattern.compile("loopCounter|nrOf\\w*Instances");

  /// The methods that can return more than a `String`, a `Boolean` or an `Integer`.
  private static final Pattern TYPED_METHOD =
      Pattern.compile(
          "get\\w*|(long|double|number)Value|value|values|keySet|prop|elements|toDate|(plus|minus)\\w+");

  private JavaTypes() {}

  /// Whether JSON may not show the type of the result. JUEL's numbers are a `Long`, a `Double` or a
  /// `BigDecimal`, depending on the operands' classes, which FEEL does not know. Nor does FEEL know
  /// the class of a variable or of an object's property.
  static boolean isNeededFor(Juel value) {
    return switch (value) {
      case Juel.Numeral _, Juel.Function _ -> true;
      case Juel.Name(String name) -> !COUNTER.matcher(name).matches();
      case Juel.Unary(String operator, _) -> operator.equals("-");
      case Juel.Binary(String operator, _, _) -> operator.matches("[-+*/%]");
      case Juel.Choice(_, Juel then, Juel otherwise) -> isNeededFor(then) || isNeededFor(otherwise);
      case Juel.Member(Juel target, _) -> !target.equals(EXECUTION);
      case Juel.Method(Juel target, String name, _) ->
          target.equals(EXECUTION) ? isCopy(value) : TYPED_METHOD.matcher(name).matches();
      default -> false;
    };
  }

  /// Whether a value for which [#isNeededFor] is true can still be a text. That holds for what it
  /// reads from a variable, but not for the numbers and dates that it computes.
  static boolean mayBeHarmless(Juel value) {
    return switch (value) {
      case Juel.Name _, Juel.Member _ -> true;
      case Juel.Method(_, String name, _) -> name.matches("get\\w*|value|values|keySet");
      case Juel.Choice(_, Juel then, Juel otherwise) ->
          mayBeHarmless(then) && mayBeHarmless(otherwise);
      default -> !isNeededFor(value);
    };
  }

  /// Whether an expression calculates with a value that can be a `BigDecimal`. JUEL's remainder is
  /// a `double` even then.
  static boolean mayCalculateDecimal(Juel value) {
    return switch (value) {
      case Juel.Binary(String operator, Juel left, Juel right) ->
          (operator.matches("[-+*/]") && (mayBeDecimal(left) || mayBeDecimal(right)))
              || mayCalculateDecimal(left)
              || mayCalculateDecimal(right);
      case Juel.Unary(_, Juel operand) -> mayCalculateDecimal(operand);
      case Juel.Choice(Juel condition, Juel then, Juel otherwise) ->
          Stream.of(condition, then, otherwise).anyMatch(JavaTypes::mayCalculateDecimal);
      case Juel.Method(Juel target, _, List<Juel> arguments) ->
          mayCalculateDecimal(target)
              || arguments.stream().anyMatch(JavaTypes::mayCalculateDecimal);
      case Juel.Template(List<Juel> parts) ->
          parts.stream().anyMatch(JavaTypes::mayCalculateDecimal);
      default -> false;
    };
  }

  private static boolean mayBeDecimal(Juel value) {
    return switch (value) {
      case Juel.Unary(_, Juel operand) -> mayBeDecimal(operand);
      case Juel.Choice(_, Juel then, Juel otherwise) ->
          mayBeDecimal(then) || mayBeDecimal(otherwise);
      case Juel.Method(_, String name, _) when name.equals("numberValue") -> true;
      default -> isNeededFor(value) && mayBeHarmless(value);
    };
  }

  /// Whether an expression only reads a variable, so that a mapping can copy its type variable.
  static boolean isCopy(Juel value) {
    return value instanceof Juel.Name
        || (value instanceof Juel.Method(Juel target, String name, _)
            && target.equals(EXECUTION)
            && name.matches("getVariable(Local)?"));
  }

  /// Whether the result is Joda's `DateTime`, which the starter cannot store.
  static boolean isJodaTime(Juel value) {
    return switch (value) {
      case Juel.Function(String name, _) -> name.equals("dateTime");
      case Juel.Method(Juel target, String name, _) ->
          name.matches("(plus|minus)\\w+") && isJodaTime(target);
      case Juel.Choice(_, Juel then, Juel otherwise) -> isJodaTime(then) || isJodaTime(otherwise);
      default -> false;
    };
  }

  /// Whether the result is a list of Spin's nodes, whose type the starter infers in a loop.
  static boolean isSpinList(Juel value) {
    return value instanceof Juel.Method(_, String name, _) && name.equals("elements");
  }

  /// Whether an event can end an activity. Its output parameters then run without its listeners.
  static boolean canBeInterrupted(Element activity) {
    return eventsAround(activity).stream()
        .filter(event -> !Model.isEvent(event, "compensate"))
        .anyMatch(
            event ->
                Model.interrupts(
                    event, event.is("startEvent") ? "isInterrupting" : "cancelActivity"));
  }

  /// Whether a call activity can pass an error or an escalation on. Its `out` mappings then run
  /// without its listeners.
  static boolean canPassEventOn(Element call) {
    return eventsAround(call).stream()
        .anyMatch(event -> Model.isEvent(event, "error") || Model.isEvent(event, "escalation"));
  }

  /// The boundary events of a node and of the scopes around it, and the start events of the event
  /// sub-processes in these scopes.
  private static List<Element> eventsAround(Element node) {
    var events = new ArrayList<Element>();
    for (Element at = node; !at.is("process"); at = Model.parentOf(at)) {
      for (Element each : Model.parentOf(at).children()) {
        if (each.is("boundaryEvent") && each.get("attachedToRef").equals(at.id())) events.add(each);
        if (Model.isTrue(each.get("triggeredByEvent")) && !Model.isTrue(at.get("triggeredByEvent")))
          events.addAll(each.children("startEvent"));
      }
    }
    return events;
  }
}
