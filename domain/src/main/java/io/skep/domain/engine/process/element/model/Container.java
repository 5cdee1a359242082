package io.skep.domain.engine.process.element.model;

import io.skep.domain.engine.process.element.adhoc.AdHocActivation;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.engine.process.element.container.EventSubProcess;
import io.skep.domain.engine.process.element.container.ProcessRoot;
import io.skep.domain.engine.process.element.container.SubProcess;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import java.util.List;

/// An element that other elements live in.
public sealed interface Container extends Element
    permits ProcessRoot,
        SubProcess,
        EventSubProcess,
        MultiInstance,
        AdHocSubProcess,
        AdHocActivation {

  /// Index of the start event with which it begins if no other has occurred, -1 if there is none.
  int startEvent();

  /// Indexes of the start events of the event sub-processes in it, in document order.
  List<Integer> handlers();

  @Override
  default boolean hasStartToken() {
    return !handlers().isEmpty();
  }
}
