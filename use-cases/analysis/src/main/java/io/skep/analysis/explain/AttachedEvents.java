package io.skep.analysis.explain;

import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ModelDescription.Trigger;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.WaitReason;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.BpmnElementType;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The signals and conditions of boundary events and event sub-processes. The history does not have
/// them, so they come from the instance's model, if the caller may read it.
final class AttachedEvents {
  private final List<Trigger> triggers;

  /// @param model `null` if the caller may not read it
  AttachedEvents(@Nullable ModelDescription model, Hit instance) {
    String processId = ProcessInstanceFields.PROCESS_DEFINITION_ID.of(instance);
    triggers =
        model == null
            ? List.of()
            : model.triggers().stream()
                .filter(trigger -> trigger.processId().equals(processId))
                .filter(
                    trigger -> !trigger.signalNames().isEmpty() || !trigger.conditions().isEmpty())
                .sorted(Comparator.comparing(AttachedEvents::startsSubProcess))
                .toList();
  }

  boolean isEmpty() {
    return triggers.isEmpty();
  }

  /// The reasons of an active element by event ID, boundary events first.
  ///
  /// @param isMultiInstance whether the element is a multi-instance body or one of its iterations.
  ///   Both have the same ID: the body has the boundary events, an iteration the event
  ///   sub-processes
  /// @param activeChildren the IDs of the active elements directly inside it
  Map<String, WaitReason> of(
      String elementId, BpmnElementType type, boolean isMultiInstance, Set<String> activeChildren) {
    List<Trigger> own =
        triggers.stream().filter(trigger -> trigger.attachedTo().equals(elementId)).toList();
    boolean isBody = type == BpmnElementType.MULTI_INSTANCE_BODY;
    boolean hasBoundaryEvents = isBody || !isMultiInstance;
    // No event sub-process starts while an interrupting one runs in the same scope.
    boolean hasSubProcesses =
        !isBody
            && own.stream()
                .noneMatch(
                    each -> each.isInterrupting() && activeChildren.contains(each.subProcessId()));
    var reasons = new LinkedHashMap<String, WaitReason>();
    for (Trigger trigger : own) {
      if (!(startsSubProcess(trigger) ? hasSubProcesses : hasBoundaryEvents)) continue;
      for (String name : trigger.signalNames())
        reasons.put(trigger.elementId(), WaitReason.signal(name));
      for (String condition : trigger.conditions())
        reasons.put(trigger.elementId(), WaitReason.condition(condition));
    }
    return reasons;
  }

  private static boolean startsSubProcess(Trigger trigger) {
    return !trigger.subProcessId().isEmpty();
  }
}
