package io.skep.adapter.bpmn.model;

import static io.skep.domain.engine.process.camunda7.Camunda7Rules.ALL;
import static io.skep.domain.engine.process.camunda7.Camunda7Rules.LOCAL;
import static io.skep.domain.engine.process.camunda7.Camunda7Rules.PROPERTY;
import static io.skep.domain.engine.process.camunda7.Camunda7Rules.VALUE;

import io.camunda.zeebe.model.bpmn.instance.FlowNode;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeCalledElement;
import io.skep.adapter.bpmn.model.ProcessOutline.Placed;
import io.skep.domain.engine.process.camunda7.Camunda7Rules;
import io.skep.domain.engine.process.camunda7.Camunda7Rules.Mapping;
import io.skep.domain.engine.process.camunda7.Camunda7Rules.Settings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads the `zeebe:property` elements of a process that follows Camunda 7's rules for variables.
final class Camunda7Reader {
  private final Problems problems;
  private final Expressions expressions;
  private final FlowNode node;
  private final List<Map.Entry<String, String>> properties;

  private Camunda7Reader(FlowNode node, Problems problems) {
    this.problems = problems;
    this.node = node;
    expressions = new Expressions(problems);
    properties = Extensions.properties(node);
  }

  /// `null` for a process without the property, or with another value, which is reported.
  static @Nullable Camunda7Rules read(ProcessOutline outline, Problems problems) {
    String rules = valueOf(Extensions.properties(outline.process()), PROPERTY).strip();
    if (!rules.equals(VALUE)) {
      if (!rules.isEmpty())
        problems.add(
            outline.process(),
            "Expected the property '%s' to be '%s', but it is '%s'. Correct or remove it"
                .formatted(PROPERTY, VALUE, rules));
      return null;
    }
    var elements = new HashMap<String, Settings>();
    for (Placed placed : outline.nodes()) {
      if (placed.role() == ProcessOutline.Role.LOOP) continue;
      Settings settings = new Camunda7Reader(placed.node(), problems).settings();
      if (!settings.equals(Settings.NONE)) elements.put(placed.node().getId(), settings);
    }
    return new Camunda7Rules(Map.copyOf(elements));
  }

  private Settings settings() {
    var call = Extensions.first(node, ZeebeCalledElement.class);
    String message = valueOf(properties, "skep.errorMessage");
    return new Settings(
        outputs(),
        mappings("skep.in.", call != null && call.isPropagateAllParentVariablesEnabled()),
        mappings("skep.out.", call != null && call.isPropagateAllChildVariablesEnabled()),
        valueOf(properties, "skep.codeVariable").strip(),
        valueOf(properties, "skep.messageVariable").strip(),
        message.isBlank() ? null : expressions.textOr(message, node));
  }

  private List<Mapping> outputs() {
    var outputs = new MappingReader(expressions, problems).outputList(node);
    if (outputs.stream().anyMatch(each -> each.path().size() > 1)) return List.of();
    return outputs.stream()
        .map(each -> new Mapping(each.path().getFirst(), each.source()))
        .toList();
  }

  /// @param passesAll whether all variables come first, unless a property gives their position
  private List<Mapping> mappings(String prefix, boolean passesAll) {
    var mappings = new ArrayList<Mapping>();
    for (var property : properties) {
      if (!property.getKey().startsWith(prefix)) continue;
      String target = property.getKey().substring(prefix.length());
      if (target.isEmpty())
        problems.add(node, "Expected a variable name after '%s' in a property".formatted(prefix));
      else if (target.equals(ALL) || target.equals(LOCAL + ALL))
        mappings.add(new Mapping(target, null));
      else mappings.add(new Mapping(target, expressions.textOr(property.getValue(), node)));
    }
    var all = new Mapping(ALL, null);
    if (passesAll && !mappings.contains(all)) mappings.addFirst(all);
    return List.copyOf(mappings);
  }

  private static String valueOf(List<Map.Entry<String, String>> properties, String name) {
    for (var each : properties) if (each.getKey().equals(name)) return each.getValue();
    return "";
  }
}
