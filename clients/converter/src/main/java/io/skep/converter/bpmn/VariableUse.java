package io.skep.converter.bpmn;

import io.skep.converter.juel.JuelParser;
import io.skep.converter.juel.Translator;
import io.skep.converter.juel.UntranslatableException;
import io.skep.converter.xml.Element;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// The variables that elements of an unconverted model may read in their expressions, and set.
final class VariableUse {
  /// Stands for every name: code can set any variable, and a mapping can pass them all.
  private static final String ANY = "*";

  private static final Set<String> CODE_ATTRIBUTES =
      Set.of("class", "delegateExpression", "expression");
  private static final Set<String> ENTRY_EVENTS = Set.of("", "start", "create", "assignment");

  private final Set<String> read = new HashSet<>();
  private final Set<String> written = new HashSet<>();

  /// Adds a node or a flow with its settings, but without the contents of a sub-process.
  ///
  /// @param isLeft false if the path waits in it, so that only its entry counts
  void add(Element element, boolean isLeft) {
    if (element.is("documentation") || element.is("multiInstanceLoopCharacteristics")) return;
    boolean isOnExit =
        element.is("outputParameter") || !ENTRY_EVENTS.contains(element.get("event").strip());
    if (isOnExit && !isLeft) return;
    if (element.is("out")) {
      // Its source is a variable of the called instance.
      addName(written, element, "target");
      return;
    }
    if (element.is("in")) addName(read, element, "source");
    if (element.is("outputParameter")) written.add(element.get("name"));
    if (element.is("scriptTask") || element.name().endsWith("Listener")) written.add(ANY);
    if (element.is("script") || !element.get("language").isBlank()) read.add(ANY);
    for (Element.Attribute attribute : element.attributes()) {
      if (CODE_ATTRIBUTES.contains(attribute.name())) written.add(ANY);
      else if (attribute.name().equals("resultVariable")) written.add(attribute.value().strip());
      else if (!attribute.name().equals("name")) addExpression(attribute.value());
      if (attribute.name().equals("decisionRef")) read.add(ANY);
    }
    addExpression(element.text());
    for (Element child : element.children())
      if (!BpmnConversion.isNode(child) && !child.is("sequenceFlow")) add(child, isLeft);
  }

  private static void addName(Set<String> names, Element mapping, String attribute) {
    String name = mapping.get("variables").equals("all") ? ANY : mapping.get(attribute).strip();
    if (!name.isEmpty()) names.add(name);
  }

  private void addExpression(String text) {
    if (!JuelParser.hasExpression(text)) return;
    try {
      read.addAll(Translator.translate(JuelParser.parse(text), Map.of()).variables());
    } catch (UntranslatableException _) {
      read.add(ANY);
    }
  }

  /// Leaves out a variable that each iteration of a loop has for itself.
  void ignore(String name) {
    read.remove(name);
  }

  /// Whether an expression here may read a variable that the other elements set.
  boolean readsResultOf(VariableUse other) {
    return overlap(read, other.written);
  }

  /// Whether both may set the same variable.
  boolean overwrites(VariableUse other) {
    return overlap(written, other.written);
  }

  private static boolean overlap(Set<String> one, Set<String> other) {
    if (one.isEmpty() || other.isEmpty()) return false;
    return one.contains(ANY) || other.contains(ANY) || !Collections.disjoint(one, other);
  }
}
