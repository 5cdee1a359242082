package io.skep.adapter.bpmn.model;

import static java.util.Objects.requireNonNullElse;

import io.skep.adapter.bpmn.feel.Feel;
import io.skep.adapter.bpmn.feel.Mapping;
import io.skep.adapter.bpmn.feel.ParsedFeel;
import io.skep.adapter.bpmn.feel.RuleEffects;
import io.skep.adapter.bpmn.feel.syntax.FeelSyntaxException;
import io.skep.adapter.bpmn.model.xml.BpmnXml;
import io.skep.domain.engine.Feature;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.RuleEffect.Kind;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import javax.xml.parsers.ParserConfigurationException;
import org.jspecify.annotations.NullMarked;
import org.xml.sax.Attributes;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/// Passes the mappings, expressions and connectors of a BPMN file to [RuleEffects].
@NullMarked
public final class RuleEffectScan extends DefaultHandler {
  /// The types of the built-in connectors. A connector runtime has its own FEEL and its own rules.
  private static final Pattern OUTBOUND =
      Pattern.compile(
          "io\\.camunda:(http-json|sendMessage|email|sendgrid|slack|connector-graphql):1|io\\.camunda\\.agenticai:(aiagent|mcpremoteclient).*");

  private static final Pattern INBOUND = Pattern.compile("io\\.camunda:(slack-)?webhook:1");

  /// They are declared outside the processes, and events refer to them.
  private static final Set<String> SHARED = Set.of("message", "signal", "error", "escalation");

  private static final int PROCESS_DEPTH = 2;

  /// A process, an element of it, or one of [#SHARED].
  private static final class Owner {
    final String processId;
    final String id;
    final String tag;
    final int depth;

    /// All texts begin with `=` if they are FEEL.
    final List<String> values = new ArrayList<>();

    final List<String> timersAndConditions = new ArrayList<>();
    final List<String> ofConnector = new ArrayList<>();
    final List<Map.Entry<String, String>> inputs = new ArrayList<>();
    final List<Map.Entry<String, String>> outputs = new ArrayList<>();
    final List<String> references = new ArrayList<>();
    boolean isOutbound;
    boolean isInbound;
    boolean checksToken;
    boolean setsExpiry;

    Owner(String processId, String id, String tag, int depth) {
      this.processId = processId;
      this.id = id;
      this.tag = tag;
      this.depth = depth;
    }
  }

  private final List<Owner> elements = new ArrayList<>();
  private final Map<String, Owner> shared = new HashMap<>();
  private final Deque<Owner> open = new ArrayDeque<>();
  private final StringBuilder text = new StringBuilder();
  private boolean isInExpression;
  private int depth;

  private RuleEffectScan() {}

  /// Adds nothing for a file with a syntax error.
  public static void scan(byte[] content, RuleEffects effects) {
    var scan = new RuleEffectScan();
    try {
      VersionTagScan.parser().parse(new ByteArrayInputStream(content), scan);
    } catch (SAXException | IOException | ParserConfigurationException _) {
      return;
    }
    for (Owner element : scan.elements) scan.examine(element, effects);
  }

  @Override
  public void startElement(String namespace, String name, String qualified, Attributes attributes) {
    depth++;
    if (namespace.equals(BpmnXml.NAMESPACE)) readModel(name, attributes);
    else if (namespace.equals(Extensions.NAMESPACE) && !open.isEmpty())
      readExtension(name, attributes, open.getLast());
  }

  private void readModel(String name, Attributes attributes) {
    String id = value(attributes, "id");
    if (depth == PROCESS_DEPTH && SHARED.contains(name)) {
      open.addLast(new Owner("", id, name, depth));
      shared.put(id, open.getLast());
      open.getLast().values.add(value(attributes, name.startsWith("e") ? name + "Code" : "name"));
    } else if (ReferenceScan.isOwner(name, attributes, !open.isEmpty())) {
      open.addLast(new Owner(open.isEmpty() ? id : open.getFirst().id, id, name, depth));
      elements.add(open.getLast());
    }
    if (open.isEmpty()) return;
    for (String kind : SHARED) {
      String reference = value(attributes, kind + "Ref");
      if (!reference.isEmpty())
        open.getLast().references.add(reference.substring(reference.indexOf(':') + 1));
    }
    isInExpression = ReferenceScan.EXPRESSIONS.contains(name);
    text.setLength(0);
  }

  private static void readExtension(String name, Attributes attributes, Owner owner) {
    switch (name) {
      case "input", "output" ->
          (name.equals("input") ? owner.inputs : owner.outputs)
              .add(Map.entry(value(attributes, "target"), value(attributes, "source")));
      case "header" -> {
        if (value(attributes, "key").matches("(result|error)Expression"))
          owner.ofConnector.add(asFeel(value(attributes, "value")));
      }
      case "property" ->
          readProperty(value(attributes, "name"), value(attributes, "value").strip(), owner);
      default -> {
        if (name.equals("taskDefinition"))
          owner.isOutbound = OUTBOUND.matcher(value(attributes, "type")).matches();
        for (int i = 0; i < attributes.getLength(); i++) owner.values.add(attributes.getValue(i));
      }
    }
  }

  private static void readProperty(String name, String value, Owner owner) {
    owner.checksToken |= name.equals("inbound.auth.type") && value.equalsIgnoreCase("JWT");
    owner.setsExpiry |= name.equals("inbound.auth.jwt.requireExpiry") && !value.isEmpty();
    if (name.equals(ConnectorReader.INBOUND_TYPE))
      owner.isInbound = INBOUND.matcher(value).matches();
    else if (name.strip().startsWith("skep.")) owner.values.add(value);
    else owner.ofConnector.add(name.endsWith("Expression") ? asFeel(value) : value);
  }

  @Override
  public void characters(char[] characters, int start, int length) {
    if (isInExpression) text.append(characters, start, length);
  }

  @Override
  public void endElement(String namespace, String name, String qualified) {
    if (isInExpression) open.getLast().timersAndConditions.add(text.toString().strip());
    isInExpression = false;
    if (!open.isEmpty() && open.getLast().depth == depth) open.removeLast();
    depth--;
  }

  private void examine(Owner owner, RuleEffects effects) {
    RuleEffects.Place place = effects.at(owner.processId, owner.id);
    var texts = new ArrayList<>(owner.timersAndConditions);
    texts.addAll(owner.values);
    if (!owner.tag.matches(ReferenceScan.WITHOUT_MAPPINGS)) {
      if (effects.compares(Feature.MAPPINGS_AS_ONE_CONTEXT)) {
        place.mappings(mappings(owner.inputs), false);
        place.mappings(mappings(owner.outputs), true);
      }
      owner.inputs.forEach(each -> texts.add(each.getValue()));
      owner.outputs.forEach(each -> texts.add(each.getValue()));
    }
    if (owner.isOutbound || owner.isInbound) texts.addAll(owner.ofConnector);
    for (String reference : owner.references) {
      Owner declared = shared.get(reference);
      if (declared != null) texts.addAll(declared.values);
    }
    if (effects.compares(Feature.STANDARD_EXPRESSIONS))
      for (String each : texts)
        if (parse(each) instanceof ParsedFeel feel) place.expression(feel.syntax());
    if (owner.tag.equals("startEvent") && owner.depth == PROCESS_DEPTH + 1)
      for (String each : owner.timersAndConditions)
        if (parse(each) instanceof ParsedFeel feel)
          place.withoutInstance(feel.syntax(), "In a start event");
    if (owner.isOutbound)
      place.add(
          Feature.CONNECTOR_FAILURE_RULE,
          Kind.ENVIRONMENT,
          "Under the rules of 0.4, the connector retries each failed request, and accepts incomplete responses. Later rules fail for those responses, and raise an incident for a permanent refusal or an unknown outcome, unless you have set up retries.");
    if (owner.isInbound && owner.checksToken && !owner.setsExpiry)
      place.add(
          Feature.CONNECTOR_FAILURE_RULE,
          Kind.ENVIRONMENT,
          "Under the rules of 0.4, the webhook accepts a token without 'exp'. Later rules reject it, unless the property inbound.auth.jwt.requireExpiry is false.");
  }

  /// Empty unless a target is a property, because the rules agree on all other mappings.
  private static List<Mapping> mappings(List<Map.Entry<String, String>> all) {
    if (all.stream().noneMatch(each -> each.getKey().contains("."))) return List.of();
    return all.stream()
        .map(each -> new Mapping(List.of(each.getKey().split("\\.", -1)), parse(each.getValue())))
        .toList();
  }

  private static Expression parse(String text) {
    try {
      return text.startsWith("=") ? Feel.parse(text.substring(1)) : Expressions.MISSING;
    } catch (FeelSyntaxException _) {
      return Expressions.MISSING;
    }
  }

  private static String asFeel(String text) {
    String feel = text.strip();
    return feel.isEmpty() || feel.startsWith("=") ? feel : "=" + feel;
  }

  private static String value(Attributes attributes, String name) {
    return requireNonNullElse(attributes.getValue("", name), "");
  }
}
