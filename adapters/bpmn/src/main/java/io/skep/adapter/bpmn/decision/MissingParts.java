package io.skep.adapter.bpmn.decision;

import io.skep.adapter.bpmn.model.Problems;
import io.skep.adapter.bpmn.model.xml.UnreadableModelException;
import io.skep.domain.engine.Replayed;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.camunda.bpm.model.dmn.DmnModelInstance;
import org.camunda.bpm.model.dmn.instance.Column;
import org.camunda.bpm.model.dmn.instance.ContextEntry;
import org.camunda.bpm.model.dmn.instance.InformationItem;
import org.camunda.bpm.model.xml.ModelException;
import org.camunda.bpm.model.xml.instance.DomElement;

/// Names what the schema allows a DMN file to omit, but the library needs. A file may lack such
/// parts where no decision uses them, so [#check] only explains a failure of the library.
final class MissingParts {
  private static final Set<String> EXPRESSIONS =
      Set.of(
          "literalExpression",
          "decisionTable",
          "context",
          "invocation",
          "relation",
          "list",
          "functionDefinition");

  private final Problems problems;

  /// The element names of decisions, knowledge models and so on, by ID.
  private final Map<String, String> kinds = new HashMap<>();

  private boolean isFound;

  private MissingParts(Problems problems) {
    this.problems = problems;
  }

  /// Adds a problem for each missing part, and returns whether there was one.
  static boolean check(DmnModelInstance model, Problems problems) {
    var parts = new MissingParts(problems);
    DomElement root = model.getDocument().getRootElement();
    if (!root.getLocalName().equals("definitions"))
      parts.add(root, "Expected 'definitions' as the root element");
    for (DomElement each : children(root))
      parts.kinds.put(attribute(each, "id"), each.getLocalName());
    parts.kinds.remove("");
    parts.visit(root);
    return parts.isFound;
  }

  /// Explains an exception that reading a file has caused.
  ///
  /// @throws RuntimeException the same exception, if the file does not explain it
  static UnreadableModelException explain(RuntimeException failure, byte[] content)
      throws UnreadableModelException {
    // The library resolves references with casts.
    boolean isReference =
        failure instanceof ClassCastException || failure instanceof ModelException;
    var problems = new Problems();
    if (check(DmnXml.parse(content), problems))
      return new UnreadableModelException(
          problems.text(content),
          isReference ? 1 : Replayed.INCOMPLETE_FILES_AS_FAULTS.replacedInLogic());
    if (!isReference) throw failure;
    return new UnreadableModelException(
        "Expected references to lead to decisions and knowledge models of this file: "
            + failure.getMessage());
  }

  /// Describes the context entries and relation columns with an empty name, whose result the
  /// library cannot write. Empty if there are none.
  static String emptyNames(DmnModelInstance model, byte[] content) {
    var problems = new Problems();
    for (InformationItem item : model.getModelElementsByType(InformationItem.class)) {
      boolean isKey = item instanceof Column || item.getParentElement() instanceof ContextEntry;
      if (isKey && item.getName() == null) problems.add(item, "Must have a name");
    }
    return problems.text(content);
  }

  private void visit(DomElement element) {
    switch (element.getLocalName()) {
      case "requiredDecision" -> checkReference(element, "decision", "a decision");
      case "requiredKnowledge" ->
          checkReference(element, "businessKnowledgeModel", "a business knowledge model");
      case "literalExpression", "outputEntry", "defaultOutputEntry" -> {
        if (!has(element, Set.of("text"))) add(element, "Must have a 'text' with an expression");
      }
      case "contextEntry", "encapsulatedLogic", "functionDefinition", "binding", "invocation" -> {
        if (!has(element, EXPRESSIONS))
          add(element, "Must have an expression, such as a 'literalExpression'");
      }
      case "context" -> checkEntries(element);
      default -> {}
    }
    children(element).forEach(this::visit);
  }

  private void checkReference(DomElement reference, String kind, String noun) {
    String href = attribute(reference, "href");
    if (!kind.equals(kinds.get(href.substring(href.lastIndexOf('#') + 1))))
      add(
          reference,
          "Expected 'href' to name %s of this file, but it is '%s'".formatted(noun, href));
  }

  private void checkEntries(DomElement context) {
    var entries = context.getChildElementsByNameNs(context.getNamespaceURI(), "contextEntry");
    if (entries.isEmpty()) add(context, "Must have at least one 'contextEntry'");
    for (int i = 0; i < entries.size() - 1; i++)
      if (!has(entries.get(i), Set.of("variable")))
        add(entries.get(i), "Must have a 'variable', because only the last entry is the result");
  }

  private void add(DomElement element, String problem) {
    isFound = true;
    problems.add(element, problem);
  }

  private static boolean has(DomElement element, Set<String> names) {
    return children(element).stream().anyMatch(child -> names.contains(child.getLocalName()));
  }

  /// Those of DMN itself, without extensions and diagrams.
  private static List<DomElement> children(DomElement element) {
    return element.getChildElements().stream()
        .filter(child -> element.getNamespaceURI().equals(child.getNamespaceURI()))
        .toList();
  }

  private static String attribute(DomElement element, String name) {
    return Objects.requireNonNullElse(element.getAttribute(name), "");
  }
}
