package io.skep.adapter.bpmn.model;

import io.camunda.zeebe.model.bpmn.impl.QueryImpl;
import io.camunda.zeebe.model.bpmn.instance.Activity;
import io.camunda.zeebe.model.bpmn.instance.Association;
import io.camunda.zeebe.model.bpmn.instance.BoundaryEvent;
import io.camunda.zeebe.model.bpmn.validation.zeebe.ActivityValidator;
import io.camunda.zeebe.model.bpmn.validation.zeebe.ZeebeDesignTimeValidators;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.camunda.bpm.model.xml.validation.ModelElementValidator;
import org.camunda.bpm.model.xml.validation.ValidationResultCollector;

/// Wraps a validator of the model library, so that the other validators still run if it fails on a
/// broken model, and so that it does not search the whole process for each activity.
///
/// @param boundaryEvents of all activities of executable processes
record LibraryCheck<T extends ModelElementInstance>(
    ModelElementValidator<T> check,
    Map<Activity, List<BoundaryEvent>> boundaryEvents,
    Problems problems)
    implements ModelElementValidator<T> {

  static List<ModelElementValidator<?>> all(List<ProcessOutline> outlines, Problems problems) {
    var boundaryEvents = new HashMap<Activity, List<BoundaryEvent>>();
    for (var outline : outlines) {
      for (var placed : outline.nodes()) {
        if (!(placed.node() instanceof Activity activity)) continue;
        var events = boundaryEvents.computeIfAbsent(activity, _ -> new ArrayList<>());
        for (int index : outline.boundaryEventsOf(placed))
          events.add((BoundaryEvent) outline.nodes().get(index - 1).node());
      }
    }
    var all = new ArrayList<ModelElementValidator<?>>();
    for (var check : ZeebeDesignTimeValidators.VALIDATORS)
      all.add(new LibraryCheck<>(check, boundaryEvents, problems));
    return all;
  }

  @Override
  public Class<T> getElementType() {
    return check.getElementType();
  }

  @Override
  public void validate(T element, ValidationResultCollector results) {
    try {
      run(element, results);
    } catch (NullPointerException e) {
      // The schema does not see that an association leads nowhere, and the library relies on it.
      if (!addLooseAssociations(element)) throw e;
      problems.noteBroken();
    }
  }

  /// Returns whether there are some.
  private boolean addLooseAssociations(T element) {
    var loose =
        element.getModelInstance().getModelElementsByType(Association.class).stream()
            .filter(
                association -> association.getSource() == null || association.getTarget() == null)
            .toList();
    for (Association association : loose)
      problems.add(
          association,
          "Expected sourceRef and targetRef to name elements, but they are '%s' and '%s'"
              .formatted(
                  association.getAttributeValue("sourceRef"),
                  association.getAttributeValue("targetRef")));
    return !loose.isEmpty();
  }

  private void run(T element, ValidationResultCollector results) {
    if (check instanceof ActivityValidator ofActivities
        && element instanceof Activity activity
        && boundaryEvents.containsKey(activity)) {
      problems.check(() -> ofActivities.validate(knowingItsEvents(activity), results));
    } else {
      problems.check(() -> check.validate(element, results));
    }
  }

  /// The library's own activity goes through everything beside it to find them.
  private Activity knowingItsEvents(Activity activity) {
    InvocationHandler calls =
        (_, method, arguments) -> {
          if (method.getName().equals("getBoundaryEvents"))
            return new QueryImpl<>(boundaryEvents.get(activity));
          try {
            return method.invoke(activity, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return (Activity)
        Proxy.newProxyInstance(
            Activity.class.getClassLoader(), new Class<?>[] {Activity.class}, calls);
  }
}
