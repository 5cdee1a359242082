package io.skep.domain.engine.process.element.model;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.AfterEndings;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.lifecycle.Scopes;
import io.skep.domain.json.JsonObject;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The behavior of an element as a flow scope, when the state of its children changes. The defaults
/// are those of an embedded sub-process. They also serve the only scope that is not a [Container]:
/// a compensation throw event, in which handlers run.
public sealed interface ScopeBehavior permits Element {

  /// The name of its output collection, empty if it has none.
  default String results() {
    return "";
  }

  /// Whether the scope counts a token for its first element. This is needed only if something may
  /// happen in the scope before that element is entered.
  default boolean hasStartToken() {
    return true;
  }

  /// Whether compensation that is thrown in it also undoes activities of the scope around it.
  default boolean compensatesOutward() {
    return false;
  }

  /// Whether an element is one of its activities, and so begins in an inner instance of its own.
  default boolean wrapsActivity(Element element) {
    return false;
  }

  /// The element of this scope to which a child is migrated without a mapping instruction.
  ///
  /// @param child an element of the migration's source
  /// @return an index in this element's model; -1 if the child needs a mapping
  default int implicitTargetOf(Element child) {
    return -1;
  }

  /// Initializes an instance that a modification has created, without starting any child.
  default void prepare(ElementInstance self, Turn turn) {}

  /// Why an instance cannot be migrated to another element of the same class; `null` if it can.
  default @Nullable String problemOfMigrationTo(Element target) {
    return null;
  }

  /// The scope's action once the children that a modification terminates have ended.
  ///
  /// @param keeps whether anything remains in the scope
  /// @param activating the keys of the scopes in or below which the modification activates elements
  default AfterEndings afterModification(long key, boolean keeps, Set<Long> activating) {
    return keeps ? AfterEndings.CONTINUE : AfterEndings.TERMINATE;
  }

  /// Adds to a migrated instance what this element would have created at its start.
  ///
  /// @param from the instance's element before the migration, of the same class as this one
  default void adaptMigrated(ElementInstance self, Element from, Turn turn) {}

  /// A child has ended and no sequence flow follows it.
  default void onChildLeft(ElementInstance self, Turn turn) {
    Scopes.completeIfEmpty(self, turn);
  }

  /// A child was terminated while the scope is not interrupted.
  default void onChildTerminated(ElementInstance child, Turn turn) {}

  /// Continues after a termination, if the scope's action is [AfterEndings#CONTINUE].
  default void continueAfterTermination(ElementInstance self, Turn turn) {
    Scopes.left(self.key(), turn);
  }

  /// Enters the event that has interrupted the scope, which is now empty.
  ///
  /// @param event index of the event
  /// @param variables what came with the event
  default void enterInterruptingEvent(
      ElementInstance self, int event, JsonObject variables, Turn turn) {
    Scopes.enterCleared(self, event, variables, turn);
  }

  /// Completes the scope, which is now empty, with its output collection if it has one.
  default void completeScope(ElementInstance self, Turn turn) {
    turn.then(new CompleteElement(self.key(), Scopes.results(self, turn)));
  }
}
