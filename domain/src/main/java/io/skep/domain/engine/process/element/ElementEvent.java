package io.skep.domain.engine.process.element;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.kernel.trace.InstanceTrace;
import io.skep.domain.engine.kernel.trace.SpanNote;
import io.skep.domain.engine.process.deployment.rollout.RolloutMark;
import io.skep.domain.engine.process.element.limits.ElementAllowance;
import io.skep.domain.engine.process.element.limits.StepUsage;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.job.secret.SecretPlaces;
import io.skep.domain.engine.process.message.HeldMessage;
import io.skep.domain.engine.process.queue.Delay;
import io.skep.domain.engine.process.queue.QueuedCause;
import io.skep.domain.engine.process.usertask.TaskSummary;
import io.skep.domain.json.JsonObject;
import java.util.List;

/// What has become of element instances and tokens.
public sealed interface ElementEvent extends Event {

  /// A step in the life of an element instance.
  sealed interface LifeEvent extends ElementEvent {
    Place place();

    @Override
    default long key() {
      return place().key();
    }
  }

  /// The engine's own bookkeeping: it makes no record.
  sealed interface Internal extends ElementEvent {}

  /// @param cause how it was entered
  /// @param atMs see [io.skep.domain.engine.Turn#startTimeMs]
  record ElementActivating(Place place, Cause cause, long atMs) implements LifeEvent {}

  record ElementActivated(Place place) implements LifeEvent {}

  record ElementCompleting(Place place) implements LifeEvent {}

  record ElementCompleted(Place place) implements LifeEvent {}

  record ElementTerminating(Place place) implements LifeEvent {}

  record ElementTerminated(Place place) implements LifeEvent {}

  /// A token is on its way to the flow's target.
  ///
  /// @param place of the element it left
  /// @param counted whether tokens on this flow are counted one by one, because they end at a
  ///   parallel join
  record FlowTaken(long key, Place place, Flow flow, boolean counted) implements ElementEvent {}

  /// A join has used up one token of each of its incoming flows.
  ///
  /// @param key of the scope
  record TokensSpent(long key, List<Flow> incoming) implements Internal {}

  /// An event on the edge of an activity, or behind an event-based gateway, has occurred. It is
  /// entered at once, or when the activity or the gateway has ended if it is the end of that.
  ///
  /// @param key of the instance that waited for it
  /// @param event index of the event
  /// @param ending whether what waited for it ends
  /// @param variables what came with the event
  record EventTriggered(long key, int event, boolean ending, JsonObject variables)
      implements ElementEvent {}

  /// Something was escalated.
  ///
  /// @param place of the event that threw it
  /// @param caughtBy id of the event that catches it, perhaps in a process that called this one;
  ///   empty if nobody does
  record Escalated(long key, Place place, String code, String caughtBy) implements ElementEvent {}

  /// An event takes a scope over: everything else in it ends, and then it goes on with the event.
  /// What waits at joins is gone; tokens on their way are dropped when they arrive.
  ///
  /// @param key of the scope
  /// @param event index of an end event that ends the scope, of an event sub-process, or of the
  ///   start event with which the scope begins
  /// @param variables what came with the event
  record ScopeInterrupted(long key, int event, JsonObject variables) implements Internal {}

  /// A token was on its way when its scope was interrupted.
  ///
  /// @param key of the scope
  record TokenDropped(long key) implements Internal {}

  /// Everything else in an interrupted scope has ended.
  ///
  /// @param key of the scope
  record ScopeCleared(long key) implements Internal {}

  /// Elements in a scope are terminated, and the scope knows what follows.
  ///
  /// @param key of the scope
  record EndingsAwaited(long key, AfterEndings then) implements Internal {}

  /// The output mappings of an activity have run. It counts as completed later: after its end
  /// listeners, or after an incident.
  record CountDeferred(long key) implements Internal {}

  /// A token is on its way to the first element of a scope, or to an event sub-process in it.
  ///
  /// @param key of the scope
  record TokenMade(long key) implements Internal {}

  /// An element instance goes on by another definition.
  ///
  /// @param place where it is from now on
  /// @param before where it was
  /// @param events what it waits for, by indexes of the new definition
  /// @param countedTokens flows by which tokens wait at joins, and how many, in pairs
  /// @param jobKeys of its jobs, which move with it
  /// @param userTaskKey of its task, likewise; 0 if it has none
  record ElementMigrated(
      Place place,
      Place before,
      List<MovedEvent> events,
      List<Long> countedTokens,
      List<Long> jobKeys,
      long userTaskKey)
      implements LifeEvent {}

  /// An instance that was migrated goes on with this event of its new definition, once it or
  /// everything in it has ended.
  record EndingMigrated(long key, int event) implements Internal {}

  /// A suspended process instance was migrated, and takes these steps when it is resumed.
  record HeldStepsMigrated(long key, List<Command> steps) implements Internal {}

  /// An active element instance begins to wait for some events when an incident is resolved.
  ///
  /// @param incidentKey 0 if nothing is deferred any more
  /// @param events their indexes
  record EventsDeferred(long key, long incidentKey, List<Integer> events) implements Internal {}

  /// @param subscriptionKey of the waiting
  /// @param event index of the event
  record MovedEvent(long subscriptionKey, int event) {}

  /// An event that has occurred is entered, and somebody is told before it goes on.
  ///
  /// @param variables what came with it
  record OccurrenceKept(long key, JsonObject variables) implements Internal {}

  /// A process instance was created with more than variables, or its details have changed.
  record DetailsGiven(long key, InstanceDetails details) implements ElementEvent {}

  /// A process instance that was made just now has its place in a trace.
  record TraceGiven(long key, InstanceTrace trace) implements ElementEvent {}

  /// An element instance keeps something for its span.
  record SpanNoted(long key, SpanNote note) implements Internal {}

  /// The home of its business id counts a process instance from now on.
  record BusinessIdCounted(long key) implements Internal {}

  /// The guards of rollouts have counted a step of a process instance.
  record RolloutMarksChanged(long key, List<RolloutMark> marks) implements Internal {}

  /// The next incident of a process instance counts for a rollout.
  ///
  /// @param rolloutId 0 once it has been counted
  record RolloutMarked(long key, long rolloutId) implements Internal {}

  /// A root instance has chosen for or against releases.
  ///
  /// @param choices all of them: see [ElementInstance#releaseChoices]
  record ReleasesChosen(long key, List<Long> choices) implements Internal {}

  /// A process instance was created by a user or a client that has proved who it is.
  record StarterNamed(long key, String username) implements Internal {}

  /// A process instance was imported.
  ///
  /// @param source the system that it comes from
  /// @param id what that calls it; empty if it has not said
  record SourceNamed(long key, String source, String id) implements ElementEvent {}

  /// A user task has this summary from now on. It makes no record, which could not mask it.
  ///
  /// @param key of the task's element instance
  record TaskSummarized(long key, TaskSummary summary) implements ElementEvent {}

  /// A user task has these postponements from now on. It makes no record.
  ///
  /// @param postponements see [io.skep.domain.engine.process.usertask.TaskPostponements]
  record TaskPostponed(Place place, JsonObject postponements) implements ElementEvent {
    @Override
    public long key() {
      return place.key();
    }
  }

  /// A multi-instance body or an ad-hoc sub-process was imported with this progress.
  record LoopImported(long key, Iterations progress) implements Internal {}

  /// One of several activities was imported.
  ///
  /// @param index of its item, from 0 on
  record IterationImported(long key, int index) implements Internal {}

  /// Where secrets go into the inputs of an element instance, from now on.
  record SecretsPlaced(long key, SecretPlaces places) implements Internal {}

  /// Somebody who listens to an element is about to be called.
  ///
  /// @param key of the element instance
  /// @param listener place in [Node#listeners]
  record ListenerReached(long key, int listener) implements Internal {}

  /// A process instance stands still until it is resumed.
  record InstanceSuspended(Place place) implements LifeEvent {}

  /// A process instance goes on. The steps that were held come next.
  record InstanceResumed(Place place) implements LifeEvent {}

  /// A suspended process instance takes this step when it is resumed.
  ///
  /// @param key of the process instance
  record StepHeld(long key, Command step) implements Internal {}

  /// A modification terminates an element, whose output parameters must not write these variables.
  ///
  /// @param names an object whose values are `null`
  record VariablesKept(long key, JsonObject names) implements Internal {}

  /// A process instance starts to put buffered messages and due timers in time order.
  ///
  /// @param place of the process instance
  record CatchUpStarted(Place place, CatchUp catchUp) implements Internal {
    @Override
    public long key() {
      return catchUp.key();
    }
  }

  /// A catch-up has sent a query or received a report.
  ///
  /// @param key of the process instance
  record CatchUpChanged(long key, CatchUp catchUp) implements Internal {}

  /// A process instance has caught up, or is being suspended or ended.
  ///
  /// @param key of the process instance
  /// @param jobKeys of the jobs that were held
  record CatchUpEnded(long key, List<Long> jobKeys) implements Internal {}

  /// A subscription holds a message during a catch-up.
  ///
  /// @param key of the subscription
  /// @param message `null` if it no longer holds one
  record MessageHeld(long key, HeldMessage message) implements Internal {}

  /// A multi-instance activity begins.
  ///
  /// @param key of the whole
  /// @param items as JSON; `null` if there is no list to be kept
  record LoopStarted(long key, int size, byte[] items) implements Internal {}

  /// One of several activities begins.
  ///
  /// @param key of the whole
  /// @param index of its item, from 0 on
  /// @param nextAt where its item ends in those of the whole
  record IterationStarted(long key, long elementInstanceKey, int index, int nextAt)
      implements Internal {}

  /// One of several activities is about to complete.
  ///
  /// @param key of the whole
  /// @param last whether all others end with it
  record IterationEnding(long key, boolean last) implements Internal {}

  /// One of several activities was terminated, and the others go on.
  ///
  /// @param key of the whole
  record IterationTerminated(long key) implements Internal {}

  /// A call activity has made a process instance.
  ///
  /// @param key of the call activity's instance
  /// @param calledKey of the process instance
  /// @param depth how many calls that lies in
  record ProcessCalled(long key, long calledKey, int depth) implements ElementEvent {}

  /// The process instance that a call activity has made has ended.
  ///
  /// @param key of the call activity's instance
  record CalledProcessEnded(long key) implements Internal {}

  /// An instance has gone on without waiting, and has steps left; or it has come to rest.
  ///
  /// @param key of the outermost process instance
  /// @param effort `null` if it has come to rest
  record EffortCounted(long key, StepUsage effort) implements Internal {}

  /// An instance has done too much without waiting, and takes these steps when an incident is
  /// resolved.
  ///
  /// @param key of the outermost process instance
  record StepsStopped(long key, long incidentKey, List<Command> steps) implements Internal {}

  /// The steps that were stopped come next.
  ///
  /// @param key of the outermost process instance
  record StepsReleased(long key) implements Internal {}

  /// A process instance has become large, has reached its limit of active elements, or may grow
  /// again.
  ///
  /// @param key of the process instance
  record AllowanceChanged(long key, ElementAllowance allowance) implements Internal {}

  /// Steps wait for the next turn of a process instance, behind those that already do.
  ///
  /// @param key of the process instance
  /// @param areRestrained whether they wait for the end of a hold or a pause, not just for a turn
  record StepsQueued(long key, List<Command> steps, boolean areRestrained) implements Internal {}

  /// The queued steps of a process instance come next.
  record StepsDequeued(long key) implements Internal {}

  /// @param key of the root instance
  /// @param delay `null` if the instance has finished its causes
  record DelayChanged(long key, Delay delay) implements Internal {}

  /// A cause waits in a root instance, behind those that are not later.
  record CauseQueued(long key, QueuedCause cause) implements Internal {}

  /// The first of the later causes of a root instance begins.
  record CauseTaken(long key) implements Internal {}

  /// A migration has rewritten the later causes of a root instance, or a cancellation ends them.
  record CausesReplaced(long key, List<QueuedCause> causes) implements Internal {}

  /// Workers cannot activate a job until the causes before it have run, or can again.
  ///
  /// @param key of the job
  record JobWithheld(long key, boolean isWithheld) implements Internal {}

  /// A due timer waits among the causes of its instance instead of in the due index, or returns.
  ///
  /// @param key of the timer
  record TimerQueued(long key, boolean isQueued) implements Internal {}

  /// So many instances have been started by thrown signals since there last were no follow-ups
  /// left.
  ///
  /// @param key always -1
  record SignalStartsCounted(long key, long total) implements Internal {}

  /// More follow-ups than one turn may do are left for a later turn.
  ///
  /// @param key always -1
  record FollowUpsLeft(long key, List<Command> commands) implements Internal {}

  /// The follow-ups that were left have been taken up again.
  ///
  /// @param key always -1
  record FollowUpsTaken(long key) implements Internal {}

  /// How an element was entered, which says what token it used up.
  enum Cause {
    /// Over a sequence flow, or by a boundary event: one token of the scope.
    TOKEN,
    /// A join: tokens are spent by an event of their own.
    JOIN,
    /// As a process, or as the first of a scope in which nothing can come before it: none.
    START
  }
}
