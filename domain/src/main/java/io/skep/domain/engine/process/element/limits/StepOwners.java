package io.skep.domain.engine.process.element.limits;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.condition.ConditionCommand.CheckCondition;
import io.skep.domain.engine.process.element.ElementCommand.BeginElement;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.element.ElementCommand.ContinueListeners;
import io.skep.domain.engine.process.element.ElementCommand.ContinueLoop;
import io.skep.domain.engine.process.element.ElementCommand.ResumeElement;
import io.skep.domain.engine.process.element.ElementCommand.TerminateElement;
import io.skep.domain.engine.process.element.ElementCommand.TerminateEmptied;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementStep;
import io.skep.domain.engine.process.element.ElementStep.Entering;
import io.skep.domain.engine.process.element.Part;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ContinueAdHoc;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.usertask.TaskListenerCommand.ContinueTask;

/// Finds the element instance and the process instance that a follow-up belongs to.
public final class StepOwners {
  private StepOwners() {}

  /// The element instance that a step is about, 0 if there is none or the command is no step.
  public static long elementOf(Command command, Turn turn) {
    if (!(command instanceof ElementStep step)) return 0;
    return switch (step) {
      case Entering next -> next.scopeKey();
      case CompleteElement(long key, _) -> key;
      case TerminateElement(long key) -> key;
      case TerminateEmptied(long key) -> key;
      case BeginElement(long key) -> key;
      case ResumeElement(long key) -> key;
      case ContinueListeners(long key, _) -> key;
      case ContinueLoop(long key) -> key;
      case ContinueFollowUps _ -> 0;
      case CheckCondition(long key) -> {
        Part condition = turn.state().elements().parts(PartKind.CONDITION).get(key);
        yield condition == null ? 0 : condition.elementInstanceKey();
      }
      case ContinueTask(long key, _) -> key;
      case ContinueAdHoc(long key, _) -> key;
    };
  }

  /// The element that a step enters, or else the one that it is about.
  ///
  /// @param at the instance that [#elementOf] names
  static Element targetOf(Command step, ElementInstance at) {
    return step instanceof Entering next
        ? at.definition().model().element(next.element())
        : at.element();
  }
}
