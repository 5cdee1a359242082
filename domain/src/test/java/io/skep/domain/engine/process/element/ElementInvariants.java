package io.skep.domain.engine.process.element;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.engine.process.element.event.CompensationThrowEvent;
import io.skep.domain.engine.process.element.event.IntermediateCatchEvent;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.gateway.EventBasedGateway;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.element.task.ReceiveTask;
import io.skep.domain.engine.process.element.task.UserJobTask;

/// What must hold of element instances and the links between them, whatever has happened.
public final class ElementInvariants {
  private final ElementInstanceTable elements;

  /// Whether nothing is left to be done: then no token may be on its way but to a join.
  private final boolean atRest;

  public ElementInvariants(ElementInstanceTable elements, boolean atRest) {
    this.elements = elements;
    this.atRest = atRest;
  }

  public void check() {
    int reached = 0;
    for (long key : elements.sortedKeys()) {
      ElementInstance instance = elements.get(key);
      assertEquals(key, instance.key());
      if (instance.scopeKey() == 0) reached += checkTree(instance);
    }
    assertEquals(elements.size(), reached, "element instances that no scope knows");
  }

  private int checkTree(ElementInstance scope) {
    checkTokens(scope);
    if (atRest) checkRest(scope);
    int reached = 1;
    long previous = 0;
    for (long key = scope.firstChild; key != 0; ) {
      ElementInstance child = elements.get(key);
      assertNotNull(child, () -> "child of " + scope.element().id());
      assertEquals(scope.key(), child.scopeKey());
      assertEquals(scope.processInstanceKey(), child.processInstanceKey());
      assertEquals(previous, child.previousSibling);
      reached += checkTree(child);
      previous = key;
      key = child.nextSibling;
    }
    assertEquals(previous, scope.lastChild);
    return reached;
  }

  private void checkTokens(ElementInstance scope) {
    long counted = 0;
    long[] countedTokens = scope.attachments().countedTokens;
    for (int i = 0; i < countedTokens.length; i += 2) {
      long tokens = countedTokens[i + 1];
      assertTrue(tokens > 0, () -> "tokens at a join in " + scope.element().id());
      counted += tokens;
    }
    assertTrue(scope.tokens >= counted, () -> "tokens in " + scope.element().id());
    // Tokens that are on their way in a scope that is ending end with it.
    if (atRest && scope.state() != ElementState.TERMINATING)
      assertEquals(
          counted + ending(scope),
          scope.tokens,
          () -> "tokens on their way in " + scope.element().id());
  }

  /// Elements that an event ends or a link leaves, once those who listen have said something.
  private int ending(ElementInstance scope) {
    int ending = 0;
    for (long key = scope.firstChild(); key != 0; key = elements.get(key).nextSibling())
      if (!elements.get(key).isActive() && elements.get(key).endedBy() >= 0) ending++;
    return ending;
  }

  private void checkRest(ElementInstance instance) {
    switch (instance.state()) {
      case TERMINATING -> {
        // Those who listen to the end of a task for people, or of a process instance, may have to
        // say something.
        boolean isAsked =
            instance.scopeKey() == 0
                && (instance.part(PartKind.JOB) != 0 || instance.part(PartKind.INCIDENT) != 0);
        boolean waits =
            isAsked
                || instance.hasChildren()
                || instance.calledKey() != 0
                || instance.part(PartKind.USER_TASK) != 0;
        if (!waits) throw wrong(instance, "should have been terminated");
      }
      case ACTIVATING, COMPLETING -> {
        boolean waits = instance.part(PartKind.INCIDENT) != 0 || instance.part(PartKind.JOB) != 0;
        if (!waits) throw wrong(instance, "should go on");
      }
      case ACTIVATED -> {
        if (instance.isInterrupted() && !instance.hasChildren())
          throw wrong(instance, "should have been cleared");
        if (instance.part(PartKind.INCIDENT) != 0
            && instance.part(PartKind.JOB) == 0
            && !(instance.element() instanceof MultiInstance)
            && !(instance.element() instanceof AdHocSubProcess)
            && !(instance.element() instanceof NativeUserTask)
            && Subscriptions.missing(instance, elements).isEmpty())
          throw wrong(instance, "has gone on in spite of an incident");
        boolean waits =
            switch (instance.element()) {
              case CallActivity _ -> instance.calledKey() != 0;
              case NativeUserTask _ -> instance.part(PartKind.USER_TASK) != 0;
              case JobTask _, UserJobTask _ -> instance.part(PartKind.JOB) != 0;
              case IntermediateCatchEvent _, ReceiveTask _, EventBasedGateway _ ->
                  instance.partCount() > 0;
              case MultiInstance _ -> !instance.isEmpty() || instance.part(PartKind.INCIDENT) != 0;
              // It may wait for somebody to choose an activity.
              case AdHocSubProcess _ -> true;
              case Container _, CompensationThrowEvent _ -> !instance.isEmpty();
              default -> false;
            };
        if (!waits) throw wrong(instance, "waits for nothing");
      }
    }
  }

  private static AssertionError wrong(ElementInstance instance, String what) {
    return new AssertionError(instance.element().id() + " " + what);
  }
}
