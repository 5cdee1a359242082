package io.skep.adapter.bpmn.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.camunda.zeebe.model.bpmn.instance.Activity;
import io.camunda.zeebe.model.bpmn.instance.AdHocSubProcess;
import io.camunda.zeebe.model.bpmn.instance.BoundaryEvent;
import io.camunda.zeebe.model.bpmn.instance.FlowNode;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeAdHoc;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeIoMapping;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeProperties;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeTaskDefinition;
import io.skep.adapter.bpmn.feel.AiParameters;
import io.skep.adapter.bpmn.feel.AiParameters.Naming;
import io.skep.adapter.bpmn.feel.Feel;
import io.skep.adapter.bpmn.feel.syntax.FeelSyntaxException;
import io.skep.adapter.bpmn.model.ProcessOutline.Placed;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.expression.Expression;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/// Reads ad-hoc sub-processes.
record AdHocReader(Expressions expressions) {

  /// @param node of the whole; what its activities lie in follows it
  Element read(Node node, AdHocSubProcess source, ProcessOutline outline, JsonObject headers) {
    var adHoc = Extensions.first(source, ZeebeAdHoc.class);
    var first = adHoc == null ? null : adHoc.getActiveElementsCollection();
    var results = adHoc == null ? null : adHoc.getOutputCollection();
    var result = adHoc == null ? null : adHoc.getOutputElement();
    boolean collects = !isBlank(results) && !isBlank(result);
    var completion = source.getCompletionCondition();
    int inner = node.index() + 1;
    var work = work(source, headers);
    return new io.skep.domain.engine.process.element.adhoc.AdHocSubProcess(
        node,
        inner,
        outline.handlersIn(node.index()),
        activities(inner, outline, Naming.WHOLE_PATH),
        isBlank(first) ? null : expressions.feel(first, adHoc),
        collects ? results.strip() : "",
        collects ? expressions.feel(result, adHoc) : null,
        completion == null ? null : expressions.feel(completion.getTextContent(), completion),
        work == null && source.isCancelRemainingInstances(),
        work,
        activities(inner, outline, Naming.LAST_PART));
  }

  /// `null` if no worker chooses the activities.
  private Listener work(AdHocSubProcess source, JsonObject headers) {
    var definition = Extensions.first(source, ZeebeTaskDefinition.class);
    // The checks of the library find a missing type and say it in other words.
    if (definition == null || isBlank(definition.getType())) return null;
    return new Listener(
        JobKind.AD_HOC_SUB_PROCESS,
        expressions.textOr(definition.getType(), definition),
        expressions.retries(definition.getRetries(), definition),
        headers);
  }

  /// What can be begun, as JSON.
  private static byte[] activities(int inner, ProcessOutline outline, Naming naming) {
    return outline.nodesIn(inner).stream()
        .filter(placed -> isFirst(placed, outline))
        .map(placed -> describe(placed.node(), naming).toString())
        .collect(Collectors.joining(",", "[", "]"))
        .getBytes(UTF_8);
  }

  private static boolean isFirst(Placed placed, ProcessOutline outline) {
    return !(placed.node() instanceof BoundaryEvent)
        && !(placed.node() instanceof Activity activity && activity.isForCompensation())
        && !outline.hasFlowsTo(placed);
  }

  private static JsonObject describe(FlowNode node, Naming naming) {
    var documentation =
        node.getDocumentations().stream().findFirst().map(ModelElementInstance::getTextContent);
    var properties = new LinkedHashMap<String, byte[]>();
    Extensions.of(node, ZeebeProperties.class).stream()
        .flatMap(group -> group.getProperties().stream())
        .filter(property -> property.getName() != null)
        .forEach(property -> properties.put(property.getName(), quote(property.getValue())));
    var parameters =
        Extensions.of(node, ZeebeIoMapping.class).stream()
            .flatMap(group -> group.getInputs().stream())
            .flatMap(input -> parameters(input.getSource(), naming).stream())
            .map(JsonObject::toString)
            .collect(Collectors.joining(",", "[", "]"));
    return new JsonObject.Builder()
        .append("elementId", quote(node.getId()))
        .append("elementName", quote(node.getName()))
        .append("documentation", quote(documentation.orElse(null)))
        .append(
            "properties",
            JsonObject.of(List.copyOf(properties.keySet()), List.copyOf(properties.values()))
                .text())
        .append("parameters", parameters.getBytes(UTF_8))
        .build();
  }

  private static List<JsonObject> parameters(String source, Naming naming) {
    if (source == null || !source.startsWith("=")) return List.of();
    try {
      Expression expression = Feel.parse(source.substring(1));
      return AiParameters.of(expression, new NoVariables(false), naming);
    } catch (FeelSyntaxException _) {
      // Reported where the mappings are read.
      return List.of();
    }
  }

  private static byte[] quote(String text) {
    return text == null ? Json.nullValue() : Json.quote(text);
  }

  private static boolean isBlank(String text) {
    return text == null || text.isBlank();
  }
}
