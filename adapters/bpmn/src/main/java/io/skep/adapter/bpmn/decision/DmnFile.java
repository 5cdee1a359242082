package io.skep.adapter.bpmn.decision;

import io.skep.adapter.bpmn.feel.EmbeddedFeel;
import io.skep.adapter.bpmn.feel.syntax.FeelSyntaxException;
import io.skep.adapter.bpmn.model.ConversionHint;
import io.skep.adapter.bpmn.model.Problems;
import io.skep.adapter.bpmn.model.xml.UnreadableModelException;
import io.skep.domain.expression.DecisionModel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.camunda.bpm.model.dmn.DmnModelInstance;
import org.camunda.bpm.model.dmn.instance.Column;
import org.camunda.bpm.model.dmn.instance.Decision;
import org.camunda.bpm.model.dmn.instance.DecisionTable;
import org.camunda.bpm.model.dmn.instance.Definitions;
import org.camunda.bpm.model.dmn.instance.FormalParameter;
import org.camunda.bpm.model.dmn.instance.InformationItem;
import org.camunda.bpm.model.dmn.instance.ItemDefinition;
import org.camunda.bpm.model.dmn.instance.LiteralExpression;
import org.camunda.bpm.model.dmn.instance.NamedElement;
import org.camunda.bpm.model.dmn.instance.Text;
import org.camunda.dmn.DmnEngine;
import org.camunda.dmn.parser.DmnParser;
import org.camunda.dmn.parser.ParsedDmn;
import org.camunda.feel.syntaxtree.ConstNull$;
import org.camunda.feel.syntaxtree.ParsedExpression;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Document;
import scala.util.Either;
import scala.util.Right;

/// Reads the decisions of a DMN file.
public final class DmnFile {
  /// The library would mark names as well, but in strings too, and it takes them for patterns.
  private static final DmnEngine.Configuration CONFIGURATION =
      new DmnEngine.Configuration(false, false, false);

  private static final ParsedExpression REFUSED = new ParsedExpression(ConstNull$.MODULE$, "null");

  private final DmnModelInstance model;
  private final EscapedNames names;
  private final Problems problems = new Problems();

  /// What is wrong with expressions, by their text: the library does not say where they stand.
  private final Map<String, String> refused = new LinkedHashMap<>();

  private DmnFile(DmnModelInstance model) {
    this.model = model;
    names = new EscapedNames(declaredNames(model));
  }

  /// Reads and validates a DMN file.
  ///
  /// @throws UnreadableModelException with all that is wrong with it
  public static DecisionModel read(byte[] content) throws UnreadableModelException {
    try {
      return new DmnFile(DmnXml.parse(content)).compile(content);
    } catch (RuntimeException e) {
      throw MissingParts.explain(e, content);
    } catch (StackOverflowError e) {
      throw new UnreadableModelException("Expected elements to be nested less deeply");
    }
  }

  private DecisionModel compile(byte[] content) throws UnreadableModelException {
    Definitions definitions = model.getDefinitions();
    if (isBlank(definitions.getId())) problems.add(definitions, "Attribute 'id' must be present");
    for (Decision decision : model.getModelElementsByType(Decision.class)) check(decision);
    if (problems.isEmpty()) Requirements.check(model, problems);
    // The parser relies on all that.
    if (!problems.isEmpty()) throw refusal(content);

    ParsedDmn parsed = parse();
    if (parsed == null || !problems.isEmpty()) throw refusal(content);
    return new DmnDecisions(
        parsed,
        definitions,
        decisions(definitions),
        namesOf(model, FormalParameter.class),
        Tables.read(definitions, parsed, names, content),
        MissingParts.emptyNames(model, content),
        SelectedRules.read(model, content));
  }

  private UnreadableModelException refusal(byte[] content) {
    var document = (Document) model.getDocument().getDomSource().getNode();
    return new UnreadableModelException(
        ConversionHint.before(problems.text(content), document.getDocumentElement()));
  }

  private void check(Decision decision) {
    if (isBlank(decision.getId())) problems.add(decision, "Attribute 'id' must be present");
    if (decision.getExpression() == null) {
      problems.add(
          decision,
          "Must have a decision table, a literal expression, a context, a relation, a list or an invocation");
    }
  }

  private @Nullable ParsedDmn parse() {
    var parser =
        new DmnParser(
            CONFIGURATION,
            text -> expression(text, EmbeddedFeel::parse),
            text -> expression(text.isBlank() ? "-" : text, EmbeddedFeel::parseUnaryTests));
    var result = parser.parse(DmnXml.streamOf(model));
    refused.forEach(this::addWhereItStands);
    if (result.isRight()) {
      // Without the XML tree, which evaluations do not use and which is most of the memory.
      ParsedDmn parsed = result.toOption().get();
      return new ParsedDmn(null, parsed.decisions());
    }
    String failure = result.left().toOption().get().message();
    // The library says neither in which decision nor in which column.
    boolean isExplained = MissingParts.check(model, problems);
    for (DecisionTable table : model.getModelElementsByType(DecisionTable.class))
      isExplained |= TableColumns.check(table, problems);
    if (!isExplained) problems.add(model.getDefinitions(), withoutClassNames(failure));
    return null;
  }

  @FunctionalInterface
  private interface Grammar {
    ParsedExpression parse(String text, String shown) throws FeelSyntaxException;
  }

  private Either<String, ParsedExpression> expression(String text, Grammar grammar) {
    try {
      return new Right<>(grammar.parse(names.escape(text), text));
    } catch (FeelSyntaxException e) {
      // Continue, to find further problems.
      refused.put(text, e.getMessage());
      return new Right<>(REFUSED);
    }
  }

  private void addWhereItStands(String expression, String problem) {
    // Input entries with such a text are valid.
    boolean isNoValue = expression.isBlank() || expression.strip().equals("-");
    for (Text text : model.getModelElementsByType(Text.class)) {
      if (!text.getTextContent().equals(expression)) continue;
      if (!isNoValue) problems.add(text.getParentElement(), problem);
      else if (text.getParentElement() instanceof LiteralExpression cell)
        problems.add(cell, "Must have an expression. Write null for no value");
    }
  }

  /// The library names elements by their Java objects, which differ from one replica to the next.
  private static String withoutClassNames(String failure) {
    // The message can quote a long word, in which a match must not start again at each character.
    return failure.replaceAll("(?<![\\w.])(?:\\w++\\.)++(\\w+?)(Impl)?@[0-9a-f]+", "$1");
  }

  private static List<DecisionModel.Decision> decisions(Definitions definitions) {
    var decisions = new ArrayList<DecisionModel.Decision>();
    for (Decision decision : definitions.getChildElementsByType(Decision.class)) {
      // The library reads an empty attribute as null.
      String name = decision.getName() == null ? "" : decision.getName();
      decisions.add(new DecisionModel.Decision(decision.getId(), name, versionTag(decision)));
    }
    return decisions;
  }

  private static String versionTag(Decision decision) {
    if (decision.getExtensionElements() == null) return "";
    for (var extension : decision.getExtensionElements().getDomElement().getChildElements()) {
      if (extension.getLocalName().equals("versionTag")) {
        String value = extension.getAttribute("value");
        return value == null ? "" : value;
      }
    }
    return "";
  }

  /// Names of variables, parameters and parts of values.
  static Set<String> declaredNames(DmnModelInstance model) {
    var names = namesOf(model, InformationItem.class);
    names.addAll(namesOf(model, ItemDefinition.class));
    names.removeAll(namesOf(model, Column.class));
    return names;
  }

  private static Set<String> namesOf(
      DmnModelInstance model, Class<? extends NamedElement> elements) {
    var names = new LinkedHashSet<String>();
    for (NamedElement element : model.getModelElementsByType(elements)) {
      if (element.getName() != null) names.add(element.getName());
    }
    return names;
  }

  private static boolean isBlank(String text) {
    return text == null || text.isBlank();
  }
}
