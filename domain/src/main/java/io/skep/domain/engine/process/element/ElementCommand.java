package io.skep.domain.engine.process.element;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.json.JsonObject;

/// Steps that a turn gives itself. But for [ContinueFollowUps] they never come from outside.
public sealed interface ElementCommand extends Command, ElementStep {

  /// Enters an element.
  ///
  /// @param scopeKey the container instance it lives in
  /// @param element index in the process model
  /// @param flow index of the flow it is entered by, or [#START]
  record ActivateElement(long scopeKey, int element, int flow) implements ElementCommand, Entering {
    private static final CommandKind KIND =
        CommandKind.step("PROCESS_INSTANCE", "ACTIVATE_ELEMENT").naming("scopeKey", "flowScopeKey");

    @Override
    public CommandKind kind() {
      return KIND;
    }

    /// The first element of its scope.
    public static final int START = -1;
  }

  /// Enters and leaves an event that has occurred while something else waited for it: a boundary
  /// event, a start event, one behind an event-based gateway.
  ///
  /// @param scopeKey the container instance it lives in
  /// @param variables what came with the event
  record EnterEvent(long scopeKey, int element, JsonObject variables)
      implements ElementCommand, Entering {
    private static final CommandKind KIND =
        CommandKind.step("PROCESS_INSTANCE", "ACTIVATE_ELEMENT").naming("scopeKey", "flowScopeKey");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Enters an element that no flow leads to, for which a token was made.
  ///
  /// @param variables of its own
  /// @param steps 0 or [#AFTER_TERMINATIONS]. In logic versions 1 to 3 how many other steps each
  ///   branch makes before
  record EnterElement(long scopeKey, int element, JsonObject variables, int steps)
      implements ElementCommand, Entering {
    private static final CommandKind KIND =
        CommandKind.step("PROCESS_INSTANCE", "ACTIVATE_ELEMENT").naming("scopeKey", "flowScopeKey");

    @Override
    public CommandKind kind() {
      return KIND;
    }

    /// The element is entered once all that is terminated in its process instance has ended or
    /// waits for a listener.
    public static final int AFTER_TERMINATIONS = -1;
  }

  /// Applies the inputs of an element at which a pause has stopped a token, and enters it.
  record BeginElement(long elementInstanceKey) implements ElementCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Leaves an element whose work is done.
  ///
  /// @param variables what the work gave
  record CompleteElement(long elementInstanceKey, JsonObject variables) implements ElementCommand {
    private static final CommandKind KIND =
        CommandKind.step("PROCESS_INSTANCE", "COMPLETE_ELEMENT");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Ends an element before its work is done.
  record TerminateElement(long elementInstanceKey) implements ElementCommand {
    private static final CommandKind KIND =
        CommandKind.step("PROCESS_INSTANCE", "TERMINATE_ELEMENT");

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Terminates a scope in which a modification has left nothing, if it waits for a listener.
  record TerminateEmptied(long elementInstanceKey) implements ElementCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Repeats the step that an incident stopped.
  record ResumeElement(long elementInstanceKey) implements ElementCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// A listener is done with an element.
  ///
  /// @param variables what it gave
  record ContinueListeners(long elementInstanceKey, JsonObject variables)
      implements ElementCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Begins the next of several activities that run at once.
  ///
  /// @param elementInstanceKey of the whole
  record ContinueLoop(long elementInstanceKey) implements ElementCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Goes on with the follow-ups that an earlier turn left behind because they were too many.
  record ContinueFollowUps() implements ElementCommand, OfEngine {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
