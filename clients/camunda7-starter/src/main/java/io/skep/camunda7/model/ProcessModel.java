package io.skep.camunda7.model;

import static io.skep.camunda7.model.Xml.children;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;

/// A converted process.
///
/// The starter takes a job's code from here and not from the job's headers, because a listener's
/// job also carries the headers of its element.
///
/// @param hasCamunda7Rules whether the engine applies Camunda 7's rules for variables
/// @param elements by ID, including the process itself
/// @param steps where its jobs stand in the transactions of Camunda 7
public record ProcessModel(
    String id, boolean hasCamunda7Rules, Map<String, ModelElement> elements, Steps steps) {
  private static final String EXTENSIONS = "extensionElements";
  private static final Pattern VARIABLE = Pattern.compile("=(?:juel\\()?(\\w+)\\)?");
  private static final Pattern ELEMENTS = Pattern.compile("=juel\\(elements\\(.*\\)\\)");
  private static final Set<String> SCOPES = Set.of("process", "subProcess", "callActivity");

  /// Returns the processes of a BPMN file.
  ///
  /// @throws IllegalStateException if the content is not XML
  public static List<ProcessModel> read(String fileName, byte[] content) {
    var models = new ArrayList<ProcessModel>();
    for (Element process : children(Xml.parse(fileName, content), "process")) {
      boolean hasRules =
          children(process, EXTENSIONS, "properties", "property").stream()
              .anyMatch(each -> each.getAttribute("name").equals("skep.variableRules"));
      var elements = new HashMap<String, ModelElement>();
      collect(process, Set.of(), null, elements);
      Steps steps = new ProcessGraph(process, elements).steps();
      models.add(new ProcessModel(process.getAttribute("id"), hasRules, elements, steps));
    }
    return models;
  }

  /// Returns the [ModelElement#locals] of an element and of the subprocesses around it.
  public Set<String> localNames(String elementId) {
    ModelElement element = elements.get(elementId);
    if (element == null) return Set.of();
    var names = new HashSet<>(element.locals());
    String parentId = element.parentId();
    if (parentId != null) names.addAll(localNames(parentId));
    return Collections.unmodifiableSet(names);
  }

  private static void collect(
      Element node,
      Set<String> attached,
      @Nullable ModelElement parent,
      Map<String, ModelElement> all) {
    boolean isInOuterLoop = parent != null && parent.isInLoop();
    var loopItems =
        new LinkedHashMap<String, String>(parent == null ? Map.of() : parent.loopItems());
    String id = node.getAttribute("id");
    boolean isLoop = !children(node, "multiInstanceLoopCharacteristics").isEmpty();
    var locals = new HashSet<String>();
    for (Element input : children(node, EXTENSIONS, "ioMapping", "input"))
      locals.add(input.getAttribute("target"));
    if (isLoop) locals.add("loopCounter");
    for (Element loop :
        children(node, "multiInstanceLoopCharacteristics", EXTENSIONS, "loopCharacteristics")) {
      String item = loop.getAttribute("inputElement");
      locals.add(item);
      String collection = loop.getAttribute("inputCollection");
      Matcher variable = VARIABLE.matcher(collection);
      if (variable.matches()) loopItems.put(item, variable.group(1));
      else if (ELEMENTS.matcher(collection).matches())
        loopItems.put(item, ModelElement.SPIN_ELEMENTS);
    }
    boolean isScope =
        isLoop
            || SCOPES.contains(node.getLocalName())
            || attached.contains(id)
            || !children(node, EXTENSIONS, "ioMapping").isEmpty();
    List<Element> documentation = children(node, "documentation");
    List<Element> assignment = children(node, EXTENSIONS, "assignmentDefinition");
    all.put(
        id,
        new ModelElement(
            id,
            parent == null ? null : parent.id(),
            node.hasAttribute("name") ? node.getAttribute("name") : null,
            documentation.isEmpty() ? null : documentation.get(0).getTextContent(),
            isScope,
            isLoop || isInOuterLoop,
            isInOuterLoop,
            locals,
            loopItems,
            errorCodes(node, parent),
            assignment.isEmpty() ? "" : assignment.get(0).getAttribute("assignee"),
            codeOf(node)));

    var hosts = new HashSet<String>();
    for (Element event : children(node, "boundaryEvent"))
      hosts.add(event.getAttribute("attachedToRef"));
    for (Element child : children(node, "*"))
      if (child.hasAttribute("id")) collect(child, hosts, all.get(id), all);
  }

  private static List<String> errorCodes(Element node, @Nullable ModelElement parent) {
    if (parent == null || !(node.getParentNode() instanceof Element scope)) return List.of();
    String id = node.getAttribute("id");
    var definitions = new ArrayList<Element>();
    for (Element event : children(scope, "boundaryEvent"))
      if (event.getAttribute("attachedToRef").equals(id))
        definitions.addAll(children(event, "errorEventDefinition"));
    for (Element other : children(scope, "subProcess"))
      if (!other.getAttribute("id").equals(id))
        definitions.addAll(children(other, "startEvent", "errorEventDefinition"));
    var codes = new ArrayList<String>();
    for (Element definition : definitions) {
      if (!definition.hasAttribute("errorRef")) codes.add("");
      for (Element error : children(node.getOwnerDocument().getDocumentElement(), "error"))
        if (error.getAttribute("id").equals(definition.getAttribute("errorRef")))
          codes.add(error.getAttribute("errorCode"));
    }
    codes.addAll(parent.errorCodes());
    return Collections.unmodifiableList(codes);
  }

  private static Map<String, Code> codeOf(Element node) {
    var code = new LinkedHashMap<String, Code>();
    Map<String, String> headers = headers(children(node, EXTENSIONS, "taskHeaders", "header"), "");
    for (Element task : children(node, EXTENSIONS, "taskDefinition"))
      code.put(task.getAttribute("type"), new Code(task.getAttribute("type"), headers));
    for (Element listener : children(node, EXTENSIONS, "executionListeners", "*"))
      add(
          code,
          "EXECUTION_LISTENER",
          listener,
          headers(children(listener, "taskHeaders", "header"), ""));
    var counts = new HashMap<String, Integer>();
    for (Element listener : children(node, EXTENSIONS, "taskListeners", "*")) {
      String event = listener.getAttribute("eventType");
      int position = counts.merge(event, 1, Integer::sum);
      String prefix = event + (position > 1 ? position : "") + ".";
      List<Element> shared = children(node, EXTENSIONS, "taskHeaders", "header");
      add(code, "TASK_LISTENER", listener, headers(shared, prefix));
    }
    return code;
  }

  private static void add(
      Map<String, Code> code, String kind, Element listener, Map<String, String> headers) {
    String type = listener.getAttribute("type");
    code.put(
        ModelElement.key(kind, listener.getAttribute("eventType"), type), new Code(type, headers));
  }

  private static Map<String, String> headers(List<Element> elements, String prefix) {
    var headers = new LinkedHashMap<String, String>();
    for (Element each : elements)
      if (each.getAttribute("key").startsWith(prefix))
        headers.put(
            each.getAttribute("key").substring(prefix.length()), each.getAttribute("value"));
    return headers;
  }
}
