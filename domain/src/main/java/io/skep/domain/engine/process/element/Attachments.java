package io.skep.domain.engine.process.element;

import io.skep.domain.encoding.Fields;
import io.skep.domain.encoding.Numbered;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.engine.kernel.store.Weight;
import io.skep.domain.engine.kernel.trace.OpenSpan;
import io.skep.domain.engine.process.deployment.rollout.RolloutMark;
import io.skep.domain.engine.process.element.limits.ElementAllowance;
import io.skep.domain.engine.process.element.limits.StepUsage;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.instance.note.Note;
import io.skep.domain.engine.process.queue.CauseQueue;
import io.skep.domain.engine.process.queue.Delay;
import io.skep.domain.json.JsonObject;
import java.util.Arrays;
import java.util.List;

/// What few element instances have, so that the others need no room for it. Belongs to one of them
/// and is copied with it.
final class Attachments implements Cloneable {
  static final long[] NO_KEYS = {};
  private static final PartKind[] NO_KINDS = {};

  private static final RecordForm<InstanceDetails> DETAILS = RecordForm.of(InstanceDetails.class);

  /// Of those that have nothing of it. Never written to.
  static final Attachments NONE = new Attachments();

  /// Flow index and number of tokens, in pairs: only for flows that end at a parallel join.
  long[] countedTokens = NO_KEYS;

  /// The event to enter when this activity has been terminated, or this gateway has been left; -1
  /// if there is none.
  int endedBy = -1;

  /// What came with that event, `null` if there is none.
  JsonObject endedWith;

  /// Of a multi-instance activity as a whole, `null` if it is none.
  Iterations loop;

  /// Which item of a multi-instance activity this is for, from 0 on.
  int iteration;

  /// The process instance that a call activity waits for, 0 if there is none.
  long calledKey;

  /// The call activity's instance that has made this process instance, 0 if none has.
  long callerKey;

  /// How many calls a process instance lies in.
  int callDepth;

  /// The place of the listener that it waits for, or has waited for, in those of its node; -1 if
  /// none was reached.
  int listener = -1;

  /// Of a process instance that is suspended, `null` if it is not.
  HeldSteps held;

  /// What a process instance was given when it was created, `null` if that was nothing.
  InstanceDetails details;

  /// The user who has created a process instance, `null` if that is not known.
  String startedBy;

  /// The system from which a process instance was imported, `null` if it was not.
  String source;

  /// What that calls it; `null` or empty if that is not known.
  String sourceId;

  /// Where secrets go into its inputs, as stored; `null` of nearly all.
  byte[] secretPlaces;

  /// What it keeps for its span; `null` unless it is traced.
  OpenSpan span;

  /// What came with the event that this is, which has occurred while something else waited for it;
  /// `null` of nearly all. Only while somebody is told that it begins.
  JsonObject occurredWith;

  /// The steps that wait for the next turn of a process instance, `null` if there are none.
  HeldSteps queued;

  /// Whether a hold or a pause has stopped all of the queued steps.
  boolean isQueueRestrained;

  /// Of a root instance that has not finished its causes, `null` if it has.
  Delay delay;

  /// The causes of a root instance that have not begun.
  CauseQueue laterCauses = CauseQueue.EMPTY;

  /// How far a process instance may grow; `null` unless it has been large.
  ElementAllowance allowance;

  /// What an outermost process instance has done since it last waited, `null` if it waits or that
  /// fitted into a turn.
  StepUsage effort;

  /// What it is kept from because it has done too much, `null` if it is not.
  HeldSteps stopped;

  /// The incident that tells it, 0 if there is none.
  long stoppedBy;

  /// What this scope does once the elements that are terminated in it have ended, unless it is
  /// interrupted: then [#endedBy] says it.
  AfterEndings afterEndings = AfterEndings.UNKNOWN;

  /// Whether this activity has applied its outputs and does not count as completed yet.
  boolean isUncounted;

  /// The key of an incident, then the indexes of the events that wait for it to be resolved; empty
  /// if there is none. See [DeferredEvents].
  long[] deferred = NO_KEYS;

  /// Of a process instance that is catching up, `null` if it is not.
  CatchUp catchUp;

  /// The variables that its output parameters must not write, as the names of an object; `null` of
  /// nearly all.
  JsonObject keptVariables;

  /// The notes of a process instance, oldest first, as an immutable list.
  List<Note> notes = List.of();

  /// The summary of a user task, as stored; `null` if it has none.
  byte[] taskSummary;

  /// The postponements of a user task; `null` if it has none.
  JsonObject taskPostponements;

  /// What the guards of rollouts have counted of a process instance, as an immutable list.
  List<RolloutMark> rolloutMarks = List.of();

  /// The rollout for which the next incident of a process instance counts, if it started with
  /// [io.skep.domain.engine.Replayed#GUARD_WITHOUT_COMPARISON]; 0 if there is none.
  long rolloutId;

  /// See [ElementInstance#releaseChoices].
  long[] releaseChoices = NO_KEYS;

  /// Its parts but for the first, in the order in which they came.
  private long[] partKeys = NO_KEYS;

  private PartKind[] partKinds = NO_KINDS;

  /// Writes or reads what is stored here.
  ///
  /// @return these, or those that were read
  Attachments fields(Fields fields) {
    long[] tokens = fields.numbers(3, countedTokens);
    int event = fields.integer(4, endedBy);
    JsonObject variables = fields.object(5, endedWith);
    long[] progress = fields.numbers(6, loop == null ? NO_KEYS : loop.numbers());
    byte[] items = fields.bytes(7, loop == null ? null : loop.items());
    int item = fields.integer(8, iteration);
    long called = fields.number(9, calledKey);
    long caller = fields.number(10, callerKey);
    int depth = fields.integer(11, callDepth);
    int waitsFor = fields.integer(12, listener);
    byte[] steps = held == null ? null : held.toBytes();
    byte[] stepsRead = fields.bytes(13, steps);
    byte[] given = details == null ? null : DETAILS.toBytes(details);
    byte[] givenRead = fields.bytes(14, given);
    JsonObject brought = fields.object(15, occurredWith);
    long[] done = effort == null ? NO_KEYS : effort.numbers();
    long[] doneRead = fields.numbers(16, done);
    byte[] kept = stopped == null ? null : stopped.toBytes();
    byte[] keptRead = fields.bytes(17, kept);
    long incident = keptRead == null ? 0 : fields.number(18, stoppedBy);
    int then = fields.laterInteger(19, afterEndings.number());
    boolean uncounted = fields.laterInteger(20, isUncounted ? 1 : 0) != 0;
    long[] deferredRead = fields.numbers(60, deferred);
    boolean isSame = tokens == countedTokens && event == endedBy && variables == endedWith;
    isSame =
        isSame
            && waitsFor == listener
            && stepsRead == steps
            && givenRead == given
            && doneRead == done
            && keptRead == kept
            && deferredRead == deferred
            && brought == occurredWith
            && (progress.length == 0) == (loop == null)
            && then == afterEndings.number()
            && uncounted == isUncounted
            && item == iteration;
    if (isSame && called == calledKey && caller == callerKey && depth == callDepth) return this;
    var read = new Attachments();
    read.listener = waitsFor;
    if (stepsRead != null) read.held = HeldSteps.of(stepsRead);
    if (givenRead != null) read.details = DETAILS.read(new StateReader(givenRead));
    if (doneRead.length > 0) read.effort = StepUsage.of(doneRead);
    if (keptRead != null) read.stopped = HeldSteps.of(keptRead);
    read.stoppedBy = incident;
    read.afterEndings = Numbered.of(then, AfterEndings.ALL);
    read.isUncounted = uncounted;
    read.deferred = deferredRead;
    read.occurredWith = brought;
    read.calledKey = called;
    read.callerKey = caller;
    read.callDepth = depth;
    if (progress.length > 0) read.loop = Iterations.of(progress, items);
    read.iteration = item;
    read.countedTokens = tokens;
    read.endedBy = event;
    read.endedWith = variables;
    return read;
  }

  /// The weight of the content that can be large. Delayed steps and [#endedWith] do not count, so
  /// that a delay does not bring an instance to its limit.
  long weigh() {
    return Weight.of(loop == null ? null : loop.items())
        + Weight.of(occurredWith)
        + Weight.of(keptVariables)
        + Weight.of(secretPlaces)
        + Weight.of(taskSummary)
        + Weight.of(taskPostponements);
  }

  /// The arrays are shared: they are replaced, not written to.
  Attachments copy() {
    try {
      return (Attachments) clone();
    } catch (CloneNotSupportedException e) {
      throw new AssertionError(e);
    }
  }

  int partCount() {
    return partKeys.length;
  }

  long partKey(int i) {
    return partKeys[i];
  }

  PartKind partKind(int i) {
    return partKinds[i];
  }

  void addPart(PartKind kind, long key) {
    int count = partKeys.length;
    partKeys = Arrays.copyOf(partKeys, count + 1);
    partKeys[count] = key;
    partKinds = Arrays.copyOf(partKinds, count + 1);
    partKinds[count] = kind;
  }

  void removePart(int i) {
    int count = partKeys.length - 1;
    if (count == 0) {
      partKeys = NO_KEYS;
      partKinds = NO_KINDS;
      return;
    }
    long[] keys = Arrays.copyOf(partKeys, count);
    PartKind[] kinds = Arrays.copyOf(partKinds, count);
    System.arraycopy(partKeys, i + 1, keys, i, count - i);
    System.arraycopy(partKinds, i + 1, kinds, i, count - i);
    partKeys = keys;
    partKinds = kinds;
  }

  /// Everything in this scope ends by an event in it.
  void interrupt(int event, JsonObject variables) {
    countedTokens = NO_KEYS;
    endedBy = event;
    endedWith = variables;
  }

  /// Everything else has ended, and the event is entered.
  void goOn() {
    endedBy = -1;
    endedWith = null;
    afterEndings = AfterEndings.UNKNOWN;
  }

  /// How many tokens wait at parallel joins.
  int countedTokens() {
    long sum = 0;
    for (int i = 1; i < countedTokens.length; i += 2) sum += countedTokens[i];
    return Math.toIntExact(sum);
  }

  int tokensOn(Flow flow) {
    for (int i = 0; i < countedTokens.length; i += 2)
      if (countedTokens[i] == flow.index()) return Math.toIntExact(countedTokens[i + 1]);
    return 0;
  }

  void changeTokensOn(Flow flow, int by) {
    long[] counts = countedTokens;
    for (int i = 0; i < counts.length; i += 2) {
      if (counts[i] == flow.index()) {
        long left = counts[i + 1] + by;
        if (left == 0) {
          long[] fewer = new long[counts.length - 2];
          System.arraycopy(counts, 0, fewer, 0, i);
          System.arraycopy(counts, i + 2, fewer, i, fewer.length - i);
          countedTokens = fewer;
        } else {
          countedTokens = counts.clone();
          countedTokens[i + 1] = left;
        }
        return;
      }
    }
    countedTokens = Arrays.copyOf(counts, counts.length + 2);
    countedTokens[counts.length] = flow.index();
    countedTokens[counts.length + 1] = by;
  }
}
