package io.skep.adapter.bpmn.model;

import io.camunda.zeebe.model.bpmn.instance.BaseElement;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeExecutionListener;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeExecutionListeners;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeTaskHeaders;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeTaskListenerEventType;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeTaskListeners;
import io.skep.adapter.bpmn.model.ProcessOutline.Role;
import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/// Reads execution listeners and task listeners.
record ListenerReader(Expressions expressions) {
  /// What execution listeners listen to, by the names in models.
  private static final Map<String, JobKind> EVENTS =
      Map.of(
          "start", JobKind.START_LISTENER,
          "end", JobKind.END_LISTENER,
          "beforeAll", JobKind.BEFORE_ALL_LISTENER,
          "cancel", JobKind.CANCEL_LISTENER);

  /// Returns an element's execution listeners in document order.
  ///
  /// @param role the body of a multi-instance activity gets only the `beforeAll` listeners, and
  ///   every other role gets the rest
  List<Listener> of(BaseElement element, Role role) {
    var listeners = new ArrayList<Listener>();
    for (var group : Extensions.of(element, ZeebeExecutionListeners.class))
      for (var listener : group.getExecutionListeners()) add(element, listener, listeners);
    return listeners.stream()
        .filter(each -> (each.kind() == JobKind.BEFORE_ALL_LISTENER) == (role == Role.LOOP))
        .toList();
  }

  private void add(BaseElement element, ZeebeExecutionListener listener, List<Listener> to) {
    // The checks of the library find what is missing and say it in other words.
    JobKind kind = EVENTS.get(String.valueOf(listener.getAttributeValue("eventType")));
    if (kind == null || listener.getType() == null) return;
    var headers = new ArrayList<>(Extensions.of(element, ZeebeTaskHeaders.class));
    headers.addAll(listener.getChildElementsByType(ZeebeTaskHeaders.class));
    to.add(
        listener(
            kind,
            listener.getType(),
            listener.getRetries(),
            ElementCompiler.headers(headers),
            listener));
  }

  /// Those who listen to what becomes of a task for people, in document order.
  List<Listener> ofTask(BaseElement task) {
    var listeners = new ArrayList<Listener>();
    for (var group : Extensions.of(task, ZeebeTaskListeners.class)) {
      for (var listener : group.getTaskListeners()) {
        // As above.
        if (listener.getEventType() == null || listener.getType() == null) continue;
        listeners.add(
            listener(
                kind(listener.getEventType()),
                listener.getType(),
                listener.getRetries(),
                // Those of the task come with each job.
                JsonObject.empty(),
                listener));
      }
    }
    return List.copyOf(listeners);
  }

  private static JobKind kind(ZeebeTaskListenerEventType event) {
    return switch (event.resolve()) {
      case creating, create -> JobKind.CREATING_LISTENER;
      case assigning, assignment -> JobKind.ASSIGNING_LISTENER;
      case updating, update -> JobKind.UPDATING_LISTENER;
      case completing, complete -> JobKind.COMPLETING_LISTENER;
      case canceling, cancel -> JobKind.CANCELING_LISTENER;
    };
  }

  private Listener listener(
      JobKind kind, String type, String retries, JsonObject headers, ModelElementInstance element) {
    return new Listener(
        kind, expressions.textOr(type, element), expressions.retries(retries, element), headers);
  }
}
