package io.skep.mover.camunda8.draft;

import io.skep.mover.model.Node;
import io.skep.mover.model.Outline;
import io.skep.mover.model.Tag;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// One version of a process at the source. Any thread may use it.
public final class Model {
  private static final String INNER = "#innerInstance";

  public final String tenantId;
  public final String processId;
  public final int version;
  private final Outline outline;

  /// The ids of compensation handlers, by those of the activities that they undo.
  private final Map<String, String> handlers = new HashMap<>();

  Model(DeployedFile file) {
    tenantId = file.tenantId();
    processId = file.id();
    version = file.version();
    outline = Outline.of(file.name(), file.content());
    for (Node node : outline.nodes())
      for (Tag link : node.tag().all("association")) {
        Node event = outline.find(link.attribute("sourceRef"));
        if (event != null
            && event.kind().equals("boundaryEvent")
            && event.eventKind().equals("compensate"))
          handlers.put(event.tag().attribute("attachedToRef"), link.attribute("targetRef"));
      }
  }

  /// Of the element around an activity of an ad-hoc sub-process, that sub-process.
  ///
  /// @throws io.skep.api.ClientException if there is none
  public Node node(String elementId) {
    return outline.node(plain(elementId));
  }

  /// `null` if there is none, as after a migration.
  public @Nullable Node find(String elementId) {
    return outline.find(plain(elementId));
  }

  private static String plain(String id) {
    return id.endsWith(INNER) ? id.substring(0, id.length() - INNER.length()) : id;
  }

  /// Those of all processes in its file.
  public List<Node> nodes() {
    return outline.nodes();
  }

  public boolean hasCompensation() {
    return !handlers.isEmpty();
  }

  /// The id of what undoes an activity; `null` if nothing does.
  public @Nullable String handlerOf(String activityId) {
    return handlers.get(activityId);
  }

  public boolean isHandler(String elementId) {
    return handlers.containsValue(elementId);
  }

  public boolean throwsCompensation(String elementId) {
    Node node = find(elementId);
    return node != null
        && node.eventKind().equals("compensate")
        && (node.kind().equals("intermediateThrowEvent") || node.kind().equals("endEvent"));
  }

  /// Whether tokens wait at it.
  public static boolean isJoin(Node node) {
    return (node.kind().equals("parallelGateway") || node.kind().equals("inclusiveGateway"))
        && node.incoming().size() > 1;
  }

  /// Whether it is an event sub-process that ends all else in its scope.
  public static boolean takesOver(Node node) {
    return node.isEventSubProcess()
        && node.children().stream()
            .anyMatch(inner -> inner.kind().equals("startEvent") && inner.isInterrupting());
  }

  /// An attribute of an extension element, such as `assignmentDefinition`; empty if there is none.
  public static String extension(Node node, String name, String attribute) {
    Tag tag = node.tag().child("extensionElements", name);
    return tag == null ? "" : tag.attribute(attribute);
  }

  /// Such as `inputCollection`; empty if there is none.
  public static String ofLoop(Node node, String attribute) {
    Tag tag =
        node.tag()
            .child("multiInstanceLoopCharacteristics", "extensionElements", "loopCharacteristics");
    return tag == null ? "" : tag.attribute(attribute);
  }
}
