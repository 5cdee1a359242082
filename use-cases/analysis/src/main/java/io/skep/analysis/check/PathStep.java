package io.skep.analysis.check;

/// An input to a process instance, or a decision that depends on its variables.
///
/// @param elementId of an element or, for [Action#TAKE_FLOW], of a sequence flow
/// @param code of the error or escalation; otherwise empty
/// @param line of the element, from 1; 0 if it is not known
/// @param text the step in words
public record PathStep(Action action, String elementId, String code, int line, String text) {
  /// What happens in a step.
  public enum Action {
    /// An instance starts at a start event.
    START,
    /// A job, a user task, a called process or an ad-hoc sub-process completes.
    COMPLETE,
    /// A worker or a called process throws an error.
    THROW_ERROR,
    /// A called process throws an escalation.
    ESCALATE,
    /// The timer, message, signal or condition of an event or a receive task occurs.
    TRIGGER,
    /// An activity of an ad-hoc sub-process is activated.
    ACTIVATE,
    /// A gateway selects a sequence flow.
    TAKE_FLOW,
    /// The input collection of a multi-instance activity is empty.
    SKIP_EMPTY
  }
}
