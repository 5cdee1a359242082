package io.skep.domain.engine;

import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.element.Part;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.event.Subscription;
import io.skep.domain.engine.process.element.model.ElementType;
import java.util.Map;
import java.util.TreeMap;

/// Checks that no instance is stuck: each element instance without children must wait for something
/// that a user can see.
public final class Standstill {
  private Standstill() {}

  /// What an element instance waits for.
  public enum Reason {
    INCIDENT,
    JOB,
    USER_TASK,
    /// Its own timer, message, signal or condition; a boundary event is no reason.
    EVENT,
    AD_HOC_ACTIVATION,
    /// Tokens wait at a join for one that a model or a modification has taken away.
    JOIN,
    /// Its process instance, or one that has called it, holds its steps.
    HELD
  }

  /// Returns the reasons by element instance key. Empty while follow-ups remain, because instances
  /// are then still advancing.
  ///
  /// @throws AssertionError if an element instance waits without a reason
  public static Map<Long, Reason> reasons(State state) {
    var reasons = new TreeMap<Long, Reason>();
    if (!state.backlog().isEmpty() || !state.elements().queued().isEmpty()) return reasons;
    ElementInstanceTable elements = state.elements();
    for (long key : elements.sortedKeys()) {
      ElementInstance at = elements.get(key);
      if (!at.hasChildren() && at.calledKey() == 0) reasons.put(key, reasonOf(at, elements));
    }
    return reasons;
  }

  private static Reason reasonOf(ElementInstance at, ElementInstanceTable elements) {
    if (at.part(PartKind.INCIDENT) != 0) return Reason.INCIDENT;
    if (at.part(PartKind.JOB) != 0) return Reason.JOB;
    if (at.part(PartKind.USER_TASK) != 0) return Reason.USER_TASK;
    for (ElementInstance in = at; in != null; in = elements.get(in.aroundKey()))
      if (in.isStopped() || (in.isSuspended() && !in.heldSteps().isEmpty())) return Reason.HELD;
    if (at.isActive()) {
      if (waitsForItsEvent(at, elements)) return Reason.EVENT;
      if (!at.hasNoTokens() && at.hasOnlyCountedTokens()) return Reason.JOIN;
      if (at.element().type() == ElementType.AD_HOC_SUB_PROCESS && at.hasNoTokens())
        return Reason.AD_HOC_ACTIVATION;
    }
    throw new AssertionError(
        "%s is %s and waits for nothing".formatted(at.element().id(), at.state()));
  }

  private static boolean waitsForItsEvent(ElementInstance at, ElementInstanceTable elements) {
    for (int i = 0; i < at.partCount(); i++) {
      Part part = elements.parts(at.partKind(i)).get(at.partKey(i));
      if (part instanceof Subscription<?> awaited
          && (awaited.event() == at.element().index() || at.element().isLeftByEvents()))
        return true;
    }
    return false;
  }
}
