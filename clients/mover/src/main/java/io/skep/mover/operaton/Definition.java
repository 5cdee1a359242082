package io.skep.mover.operaton;

import io.skep.api.ClientException;
import io.skep.mover.model.Node;
import io.skep.mover.model.Outline;
import io.skep.mover.model.Tag;
import org.jspecify.annotations.Nullable;

/// A version of a process at the source.
///
/// @param model as deployed in the target: converted, or fixed manually
record Definition(String processId, int version, Outline model) {
  /// What the engine appends to the id of an activity for the whole of its multi-instance.
  static final String BODY = "#multiInstanceBody";

  /// @param activityId as the engine has it
  Node node(String activityId) {
    Node node = find(activityId);
    if (node != null) return node;
    throw new ClientException(
        "Expected an element '%s' in version %d of '%s', but the model has none. Keep the element IDs when you edit a model"
            .formatted(activityId, version, processId));
  }

  @Nullable Node find(String activityId) {
    return model.find(activityId.replace(BODY, ""));
  }

  /// The boundary event that has a compensation handler run; `null` if the node is no handler.
  @Nullable Node eventOfHandler(Node handler) {
    if (!handler.tag().attribute("isForCompensation").equals("true")) return null;
    for (Node scope : model.nodes())
      for (Tag association : scope.tag().all("association")) {
        Node event = model.find(association.attribute("sourceRef"));
        if (association.attribute("targetRef").equals(handler.id())
            && event != null
            && event.kind().equals("boundaryEvent")) return event;
      }
    return null;
  }
}
