package io.skep.domain.engine.operation.transfer;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementCommand.ActivateElement;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementCommand.TerminateElement;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementState;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.event.Subscription;
import io.skep.domain.engine.process.element.gateway.ParallelGateway;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobState;
import io.skep.domain.engine.process.usertask.UserTask;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Checks that an imported instance can continue: each element must wait for something that will
/// happen, and not for two things that exclude each other. Adds missing steps, unless the import is
/// exact.
final class Viability {
  private final Installation in;
  private final Turn turn;

  Viability(Installation in) {
    this.in = in;
    turn = in.turn;
  }

  void check(Imported root) {
    check(root, false, false);
  }

  /// @param isAroundDoomed whether a pending step terminates an ancestor, and so this element too
  /// @param mustEnd whether its parent waits for its termination
  private void check(Imported it, boolean isAroundDoomed, boolean mustEnd) {
    ElementInstance self = it.self();
    boolean isTerminating = self.state() == ElementState.TERMINATING;
    boolean isEnded = self.endedBy() >= 0 && !it.element().isLeftByEvents();
    boolean isDoomed =
        !isTerminating
            && (isAroundDoomed || it.has(StepKind.TERMINATE) || it.has(StepKind.TERMINATE_EMPTIED));
    boolean waitsForChildren = self.isEmptied() && self.hasChildren();
    if (!isTerminating
        && !isDoomed
        && (isEnded || ((mustEnd || self.isEmptied()) && !waitsForChildren))) {
      add(it, StepKind.TERMINATE, new TerminateElement(it.key()), "its termination");
      isDoomed = true;
    }
    switch (self.state()) {
      case ACTIVATING -> checkEntering(it, isDoomed);
      case ACTIVATED -> checkActive(it, isDoomed);
      case COMPLETING -> checkLeaving(it, isDoomed);
      case TERMINATING -> checkTerminating(it);
    }
    Job job = jobOf(it);
    if (!isDoomed && job != null && job.state() == JobState.ERROR_THROWN && job.incidentKey() == 0)
      it.given.get("job").get("incident").expected("the incident of an uncaught error");
    boolean endsAll = self.isTerminating() || self.isInterrupted();
    for (Imported inner : it.inner) check(inner, isDoomed, endsAll);
  }

  void add(Imported it, StepKind kind, Command step, String what) {
    if (in.isExact) it.given.fault("Expected a step for %s, but there is none", what);
    it.given.workedOut("a step for " + what);
    in.steps.add(it, kind, step);
  }

  private @Nullable Job jobOf(Imported it) {
    long key = it.self().part(PartKind.JOB);
    return key == 0 ? null : turn.state().jobs().get(key);
  }

  /// Counts the jobs, incidents and steps that an element waits for.
  ///
  /// @param answer the step by which the answer of a listener comes
  int listenersAwaited(Imported it, StepKind answer) {
    Job job = jobOf(it);
    boolean isAsked = job != null && job.origin().kind() != JobKind.AD_HOC_SUB_PROCESS;
    // One of them may be for deferred events.
    int retries = it.count(StepKind.RETRY) - (opensDeferred(it) ? 1 : 0);
    return (isAsked ? 1 : 0) + it.incidents + it.count(answer) + Math.max(0, retries);
  }

  private static boolean opensDeferred(Imported it) {
    long[] deferred = it.self().deferredEvents();
    return it.self().isActive() && deferred.length > 0 && deferred[0] == it.key();
  }

  private void expectOneListener(Imported it, StepKind answer, boolean isDoomed) {
    int awaited = listenersAwaited(it, answer);
    if (awaited > 1 || (awaited == 0 && !isDoomed))
      it.given.fault(
          "Expected '%s' to wait for one listener's job or one incident in this state, but it has %d",
          it.element().id(), awaited);
  }

  private void checkEntering(Imported it, boolean isDoomed) {
    expectOneListener(it, StepKind.CONTINUE_LISTENERS, isDoomed);
    ElementInstance self = it.self();
    if (it.element().isLeftByEvents() && self.endedBy() >= 0)
      it.given.get("endedBy").expected("no ending event for an element that is not active yet");
    if (it.isProcess() && ((Container) it.element()).startEvent() < 0 && !self.isInterrupted())
      it.given.get("interruptedBy").expected("the start event, since there is no none start event");
  }

  private void checkLeaving(Imported it, boolean isDoomed) {
    expectOneListener(it, StepKind.CONTINUE_LISTENERS, isDoomed);
    ElementInstance self = it.self();
    if (it.element().isLeftByEvents() && self.endedBy() < 0)
      it.given.get("endedBy").expected("the event that has occurred");
    Job job = jobOf(it);
    boolean isHeard =
        (job != null && job.origin().kind() == JobKind.END_LISTENER)
            || it.has(StepKind.CONTINUE_LISTENERS)
            || hasReached(it, JobKind.END_LISTENER)
            || self.listener() == it.element().node().listeners().size();
    if (!isHeard || self.isUncounted()) return;
    // Counting its completion has ended its parts, and no later step would end them.
    for (int i = 0; i < self.partCount(); i++) {
      PartKind kind = self.partKind(i);
      boolean isOfListener =
          kind == PartKind.JOB
              ? job != null && job.origin().kind() == JobKind.END_LISTENER
              : kind == PartKind.INCIDENT && self.partKey(i) != it.stoppedBy;
      boolean isDeferring = self.deferredEvents().length > 0 && kind == PartKind.INCIDENT;
      if (!isOfListener || isDeferring)
        it.given.fault(
            "Expected a completing element to have only its listener's job, but it has a %s", kind);
    }
  }

  private static boolean hasReached(Imported it, JobKind kind) {
    List<Listener> listeners = it.element().node().listeners();
    int at = it.self().listener();
    return at >= 0 && at < listeners.size() && listeners.get(at).kind() == kind;
  }

  private void checkTerminating(Imported it) {
    ElementInstance self = it.self();
    if (self.part(PartKind.USER_TASK) != 0) {
      // The answer to an earlier change may still be on its way.
      if (jobOf(it) == null) expectOneListener(it, StepKind.CONTINUE_TASK, false);
      else if (it.incidents > 0) expectOneListener(it, StepKind.CONTINUE_TASK, false);
    } else if (!it.inner.isEmpty() || !it.isProcess()) {
      boolean isCanceled = it.element() instanceof NativeUserTask && it.has(StepKind.TERMINATE);
      if (self.partCount() > 0 || (it.inner.isEmpty() && !isCanceled))
        it.given.fault(
            "Expected a terminating element to wait either for its children or for a listener, but '%s' does not",
            it.element().id());
    } else if (!hasReached(it, JobKind.CANCEL_LISTENER)) {
      it.given.get("listener").expected("the cancel listener that the instance waits for");
    } else if (self.partCount() > 0) {
      // Steps from before the termination have no effect while it has a job or an incident.
      if (it.stoppedBy != 0 || it.incidents + (jobOf(it) == null ? 0 : 1) > 1)
        it.given.fault("Expected one job or one incident of a cancel listener, but there are more");
    } else {
      expectOneListener(it, StepKind.CONTINUE_LISTENERS, false);
    }
  }

  private void checkActive(Imported it, boolean isDoomed) {
    ElementInstance self = it.self();
    UserTask task =
        self.part(PartKind.USER_TASK) == 0
            ? null
            : turn.state().userTasks().get(self.part(PartKind.USER_TASK));
    if (task != null && task.waiting() != null)
      expectOneListener(it, StepKind.CONTINUE_TASK, isDoomed);
    if (isDoomed) return;
    if (opensDeferred(it) && !it.has(StepKind.RETRY))
      it.given.get("deferredEvents").fault("Expected an incident with defersEvents for them");
    if (self.isInterrupted()) {
      if (self.isEmpty())
        it.given.get("interruptedBy").fault("Expected children that have yet to end, but none do");
      return;
    }
    if (self.isEmptied()) return;
    if (ElementImport.isScope(it.element())) checkJoins(it);
    it.container.addMissingStep(it, this);
    if (!waits(it) && !(it.has(StepKind.COMPLETE) && self.isEmpty())) {
      if (it.hasLeftChild)
        add(it, StepKind.COMPLETE, new CompleteElement(it.key(), Turn.nothing()), "its completion");
      else
        it.given.fault(
            "Expected the active element '%s' to wait for something, but it has nothing to wait for: is something missing, or is it BEFORE, DONE or AFTER?",
            it.element().id());
    }
  }

  private boolean waits(Imported it) {
    ElementInstance self = it.self();
    Element element = it.element();
    return switch (element) {
      case CallActivity _ -> self.calledKey() != 0;
      case NativeUserTask _ -> self.part(PartKind.USER_TASK) != 0;
      case JobTask _, UserJobTask _ -> self.part(PartKind.JOB) != 0;
      default -> {
        if (!ElementImport.isScope(element)) yield self.endedBy() < 0 && waitsForItsEvent(it);
        yield !self.isEmpty() || it.container.waitsWhenEmpty(it, this);
      }
    };
  }

  private boolean waitsForItsEvent(Imported it) {
    ElementInstance self = it.self();
    if (it.element().awaitedEvents(it.model()).isEmpty()) return false;
    for (int i = 0; i < self.partCount(); i++)
      if (turn.state().elements().parts(self.partKind(i)).get(self.partKey(i))
              instanceof Subscription<?> awaited
          && isOwn(awaited.event(), it)) return true;
    long[] deferred = self.deferredEvents();
    for (int i = 1; i < deferred.length; i++) if (isOwn((int) deferred[i], it)) return true;
    // The resolution opens what is missing.
    return deferred.length == 0 && (it.incidents > 0 || it.has(StepKind.RETRY));
  }

  private static boolean isOwn(int event, Imported it) {
    return event == it.element().index() || it.element().isLeftByEvents();
  }

  /// Adds a step that rechecks each join. In an exact import, the source has already checked them.
  private void checkJoins(Imported it) {
    if (in.isExact) return;
    long[] tokens = it.self().tokensAtJoins();
    var seen = new HashSet<Integer>();
    for (int i = 0; i < tokens.length; i += 2) {
      Flow flow = it.model().flows().get((int) tokens[i]);
      if (!seen.add(flow.target())) continue;
      Element join = it.model().element(flow.target());
      int times = 1;
      if (join instanceof ParallelGateway) {
        times = join.node().incoming().stream().mapToInt(it.self()::tokensOn).min().orElse(0);
        if (times > 0)
          it.given.workedOut("a step for '%s', which has its tokens".formatted(join.id()));
      }
      for (int n = 0; n < times; n++)
        in.steps.add(
            it, StepKind.TAKE_FLOW, new ActivateElement(it.key(), join.index(), flow.index()));
    }
  }
}
