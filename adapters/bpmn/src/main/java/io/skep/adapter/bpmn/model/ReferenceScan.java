package io.skep.adapter.bpmn.model;

import static io.skep.domain.engine.process.camunda7.Camunda7Rules.LOCAL;

import io.skep.adapter.bpmn.feel.Feel;
import io.skep.adapter.bpmn.feel.FunctionNames;
import io.skep.adapter.bpmn.feel.VariableNames;
import io.skep.adapter.bpmn.feel.VariableUses;
import io.skep.adapter.bpmn.feel.syntax.FeelSyntaxException;
import io.skep.adapter.bpmn.model.xml.BpmnXml;
import io.skep.domain.engine.process.usertask.TaskSummary;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ModelReference;
import io.skep.domain.expression.ModelReference.Kind;
import io.skep.domain.expression.ModelReference.Trap;
import io.skep.domain.expression.VariableRead;
import io.skep.domain.expression.VariableRead.Use;
import io.skep.domain.search.Likeness;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.xml.parsers.ParserConfigurationException;
import org.jspecify.annotations.Nullable;
import org.xml.sax.Attributes;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/// Finds the [ModelReference]s of a BPMN file in one pass over its XML.
public final class ReferenceScan extends DefaultHandler {
  /// BPMN elements whose text is an expression.
  static final Set<String> EXPRESSIONS =
      Set.of(
          "conditionExpression",
          "condition",
          "completionCondition",
          "timeDate",
          "timeDuration",
          "timeCycle");

  /// Matches the tags of the elements whose mappings are ignored.
  static final String WITHOUT_MAPPINGS = "task|manualTask|.*Gateway";

  /// Extensions whose values the engine does not evaluate; a connector may, with its own functions.
  private static final Set<String> NOT_EVALUATED = Set.of("header", "property");

  /// Attributes of extensions that name a variable that the element sets.
  private static final Set<String> TARGETS =
      Set.of("target", "resultVariable", "inputElement", "outputCollection");

  private static final List<String> SECRETS = List.of("camunda", "secrets");
  private static final String OUT = "skep.out.";

  private final List<ModelReference> found = new ArrayList<>();
  private final Deque<Owner> owners = new ArrayDeque<>();
  private final StringBuilder text = new StringBuilder();
  private int depth;

  /// `null` unless they are asked for, because finding them loads FEEL.
  private @Nullable List<VariableRead> reads;

  private boolean isInExpression;

  /// A process, or an element of it that is shown in diagrams.
  ///
  /// @param mapped the names in the targets of its mappings so far
  private record Owner(
      String id, String tag, int depth, List<Expression> expressions, Set<String> mapped) {}

  private ReferenceScan() {}

  /// See [io.skep.domain.expression.ProcessReader#references].
  public static List<ModelReference> of(byte[] content) {
    var scan = new ReferenceScan();
    return scan.read(content) ? scan.found : List.of();
  }

  /// See [io.skep.domain.expression.ProcessReader#variableReads].
  public static List<VariableRead> reads(byte[] content) {
    var scan = new ReferenceScan();
    var reads = new ArrayList<VariableRead>();
    scan.reads = reads;
    return scan.read(content) ? reads : List.of();
  }

  private boolean read(byte[] content) {
    try {
      VersionTagScan.parser().parse(new ByteArrayInputStream(content), this);
      return true;
    } catch (SAXException | IOException | ParserConfigurationException e) {
      return false;
    }
  }

  @Override
  public void startElement(String namespace, String name, String qualified, Attributes attributes) {
    depth++;
    if (namespace.equals(BpmnXml.NAMESPACE)) {
      String id = attributes.getValue("", "id");
      if (id != null && isOwner(name, attributes, !owners.isEmpty()))
        owners.addLast(new Owner(id, name, depth, new ArrayList<>(), new HashSet<>()));
      if (!owners.isEmpty()) readPart(name, attributes, owners.getLast());
      isInExpression = EXPRESSIONS.contains(name);
      text.setLength(0);
    } else if (namespace.equals(Extensions.NAMESPACE) && !owners.isEmpty()) {
      readExtension(name, attributes);
    }
  }

  private void readPart(String name, Attributes attributes, Owner owner) {
    boolean isError = name.equals("errorEventDefinition");
    if ((isError || name.equals("escalationEventDefinition"))
        && owner.tag.matches("endEvent|intermediateThrowEvent"))
      found.add(new ModelReference.ToHandler(owners.getFirst().id, owner.id, isError));
    String cancels = attributes.getValue("", "cancelActivity");
    if (name.equals("boundaryEvent") && ("false".equals(cancels) || "0".equals(cancels)))
      found.add(new ModelReference.ToSidePath(owners.getFirst().id, owner.id));
    if (name.equals("standardLoopCharacteristics")) addTrap(Trap.LOOP_MARKER);
  }

  private void addTrap(Trap trap) {
    found.add(new ModelReference.ToTrap(owners.getFirst().id, owners.getLast().id, trap));
  }

  /// Whether a tag is an executable process, or an element that is shown in diagrams.
  static boolean isOwner(String name, Attributes attributes, boolean isInProcess) {
    if (isInProcess)
      return name.matches(".*(Task|Event|Gateway|Process)|task|callActivity|sequenceFlow");
    String executable = attributes.getValue("", "isExecutable");
    return name.equals("process") && ("true".equals(executable) || "1".equals(executable));
  }

  private void readExtension(String name, Attributes attributes) {
    switch (name) {
      case "input", "output" -> {
        if (owners.getLast().tag.matches(WITHOUT_MAPPINGS)) addTrap(Trap.MAPPINGS);
      }
      case "taskDefinition" -> {
        if (owners.getLast().tag.matches("task|manualTask")) addTrap(Trap.TASK_DEFINITION);
      }
      case "calledElement" -> addId(Kind.PROCESS, attributes, "processId");
      case "calledDecision" -> addId(Kind.DECISION, attributes, "decisionId");
      case "formDefinition" -> addId(Kind.FORM, attributes, "formId");
      // Connectors store their response under this name.
      case "header" -> {
        String key = attributes.getValue("", "key");
        String value = attributes.getValue("", "value");
        if ("resultVariable".equals(key)) addTarget(value);
        if ((key == null || key.isEmpty()) && value != null && !value.isEmpty())
          addTrap(Trap.HEADER);
      }
      case "property" ->
          readProperty(attributes.getValue("", "name"), attributes.getValue("", "value"));
      default -> {}
    }
    if (NOT_EVALUATED.contains(name)) return;
    for (int i = 0; i < attributes.getLength(); i++) {
      if (TARGETS.contains(attributes.getLocalName(i))) addTarget(attributes.getValue(i));
      else addExpression(attributes.getValue(i), name, attributes.getLocalName(i));
    }
    String target = attributes.getValue("", "target");
    if (target != null)
      Collections.addAll(owners.getLast().mapped, target.strip().split("\\.", -1));
  }

  /// The engine evaluates the properties that [Camunda7Reader] and [SummaryReader] read.
  private void readProperty(@Nullable String name, @Nullable String value) {
    if (name == null || value == null) return;
    if (name.equals("skep.codeVariable") || name.equals("skep.messageVariable")) addTarget(value);
    // The source of an `out` mapping names variables of the called process.
    if (name.startsWith(OUT)) addTarget(name.substring(OUT.length()).replace(LOCAL, ""));
    if (name.startsWith("skep.in.") || name.equals("skep.errorMessage"))
      addExpression(value, "property", "value");
    if (name.strip().equals(TaskSummary.PROPERTY))
      addExpression(value.strip(), "property", "value");
  }

  private void addTarget(@Nullable String path) {
    if (path == null || path.isBlank()) return;
    String name = path.strip().split("\\.", -1)[0];
    if (name.equals("camunda")) addTrap(Trap.CAMUNDA_VARIABLE);
    found.add(new ModelReference.ToVariable(owners.getFirst().id, owners.getLast().id, name, true));
  }

  private void addId(Kind kind, Attributes attributes, String name) {
    String id = attributes.getValue("", name);
    String binding = attributes.getValue("", "bindingType");
    boolean isLatest = !"deployment".equals(binding) && !"versionTag".equals(binding);
    if (id == null || id.isBlank() || id.startsWith("=")) return;
    found.add(
        new ModelReference.ToDeployed(
            owners.getFirst().id, owners.getLast().id, kind, id, isLatest));
  }

  /// @param attribute of the tag; empty if the value is its text
  private void addExpression(String value, String tag, String attribute) {
    if (owners.isEmpty() || !value.startsWith("=")) return;
    try {
      String source = value.substring(1).strip();
      Expression expression = Feel.parse(value.substring(1));
      owners.getLast().expressions.add(expression);
      addReads(expression, tag, attribute);
      if (!tag.equals("input")
          && source.contains("secrets")
          && expression.paths().stream()
              .anyMatch(path -> Collections.indexOfSubList(path, SECRETS) == 0))
        addTrap(Trap.SECRET);
      if (source.matches("-?\\d{19,100}") && !fitsInVariable(new BigInteger(source)))
        addTrap(Trap.LONG_INTEGER);
      // A date keeps its type between the mappings of one element.
      if (!owners.getLast().mapped.containsAll(VariableNames.usedAsDates(expression)))
        addTrap(Trap.DATE_VARIABLE);
    } catch (FeelSyntaxException _) {
      // The file was deployed, so the engine does not read this value as an expression.
    }
  }

  private void addReads(Expression expression, String tag, String attribute) {
    if (reads == null) return;
    Use whole = tag.startsWith("condition") ? Use.BOOLEAN : Use.UNKNOWN;
    if (attribute.equals("inputCollection")) whole = Use.COLLECTION;
    for (VariableUses.Occurrence each : VariableUses.of(expression, whole))
      reads.add(
          new VariableRead(
              owners.getFirst().id,
              owners.getLast().id,
              each.path(),
              tag.equals("output"),
              each.use(),
              each.literal()));
  }

  private static boolean fitsInVariable(BigInteger number) {
    return number.bitLength() < Long.SIZE + (number.signum() < 0 ? 0 : 1);
  }

  @Override
  public void characters(char[] characters, int start, int length) {
    if (isInExpression) text.append(characters, start, length);
  }

  @Override
  public void endElement(String namespace, String name, String qualified) {
    if (isInExpression) addExpression(text.toString().strip(), name, "");
    isInExpression = false;
    if (!owners.isEmpty() && owners.getLast().depth == depth) {
      String processId = owners.getFirst().id;
      Owner ended = owners.removeLast();
      for (String function : FunctionNames.unknownIn(ended.expressions))
        found.add(
            new ModelReference.ToUnknownFunction(
                processId,
                ended.id,
                function,
                Likeness.nearest(function, FunctionNames.known()),
                FunctionNames.signatures(function)));
      for (Expression expression : ended.expressions)
        for (String variable : VariableNames.readBy(expression))
          found.add(new ModelReference.ToVariable(processId, ended.id, variable, false));
    }
    depth--;
  }
}
