package io.skep.domain.engine.operation.transfer;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.element.AfterEndings;
import io.skep.domain.engine.process.element.Iterations;
import io.skep.domain.engine.process.element.adhoc.AdHocActivation;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.engine.process.element.container.EventSubProcess;
import io.skep.domain.engine.process.element.container.ProcessRoot;
import io.skep.domain.engine.process.element.container.SubProcess;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The export and import logic that is specific to one type of container. The defaults suit an
/// embedded sub-process, and also elements that are not containers.
interface ContainerTransfer {
  ContainerTransfer PLAIN = new ContainerTransfer() {};

  /// Creates the transfer for one element instance. A new container type does not compile without
  /// one.
  static ContainerTransfer of(Element element) {
    if (!(element instanceof Container container)) return PLAIN;
    return switch (container) {
      case ProcessRoot _, SubProcess _, EventSubProcess _, AdHocActivation _ -> PLAIN;
      case MultiInstance loop -> new MultiInstanceTransfer(loop);
      case AdHocSubProcess adHoc -> new AdHocTransfer(adHoc);
    };
  }

  /// Exports the progress of an instance.
  ///
  /// @param members already contains the fields that all kinds of progress share
  default void export(Iterations progress, Members members, Members out) {}

  /// Imports the state that a started container needs before its children are imported.
  default void beforeChildren(Imported it) {}

  /// Imports the values that the container gave to a child, before the child's own variables are
  /// set.
  default void placeChild(Imported child, JsonObject variables) {}

  /// Imports the state of a started container that is derived from its children.
  default void afterChildren(Imported it) {}

  /// Returns how the container can continue once its terminating children have ended.
  default List<AfterEndings> possibleAfterEndings() {
    return List.of(AfterEndings.CONTINUE, AfterEndings.TERMINATE);
  }

  /// Whether one of its elements, other than a start event, can interrupt it.
  default boolean isInterruptedBy(Element event) {
    return event.endsScope()
        || event instanceof EventSubProcess
        || event instanceof AdHocActivation;
  }

  /// The job by which a worker chooses its activities; `null` if it has none.
  default @Nullable Listener work() {
    return null;
  }

  /// Whether pending steps can enter its children.
  default boolean hasEntrySteps() {
    return true;
  }

  /// Reads a pending step that only one type of container takes; `null` if this one does not.
  default @Nullable Command readStep(Given given, StepKind kind, Imported at) {
    return null;
  }

  /// Adds the step that an active instance needs to continue, if the import lacks it.
  default void addMissingStep(Imported it, Viability viability) {}

  /// Whether an active instance without children waits for something.
  default boolean waitsWhenEmpty(Imported it, Viability viability) {
    return it.has(StepKind.BEGIN_SCOPE) || it.has(StepKind.ENTER_EVENT);
  }
}
