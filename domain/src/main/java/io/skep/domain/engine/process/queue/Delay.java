package io.skep.domain.engine.process.queue;

import io.skep.domain.encoding.Numbered;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.engine.process.element.ElementInstance;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The state of a root instance that has not finished its causes. The rest of the current cause is
/// in its [ElementInstance#queuedSteps], and the others are in its [ElementInstance#laterCauses].
///
/// @param current the moment of the cause that has begun last
/// @param definitionKey the version of the called instance whose step comes next; 0 for the root
///   instance's own
/// @param pendingReports how many reports of buffered messages other partitions have yet to send.
///   The next cause waits for them, because such a message may be older
/// @param callDepth the waiting steps belong to instances of at most this depth
/// @param overwritten the variables that later causes have set ahead of the current one
/// @param rest of the last queued cause that a called instance has begun without its stopped caller
public record Delay(
    Moment current,
    Status status,
    long definitionKey,
    int pendingReports,
    int callDepth,
    List<Overwritten> overwritten,
    @Nullable Moment rest) {
  public static final RecordForm<Delay> FORM = RecordForm.of(Delay.class);

  /// As the [#callDepth], if a waiting cause may end any called instance.
  static final int ALL_DEPTHS = Integer.MAX_VALUE;

  /// What the next step waits for.
  public enum Status implements Numbered {
    /// Its turn.
    READY(1),
    /// The end of a pause, a hold or safe mode.
    RESTRAINED(2),
    /// The resumption of a suspended instance.
    SUSPENDED(3),
    /// The [Delay#pendingReports].
    AWAITING_REPORTS(4);

    private final int number;

    Status(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }
  }

  static Delay since(Moment moment) {
    return new Delay(moment, Status.READY, 0, 0, 0, List.of(), null);
  }

  /// Whether an operator or a short heap has stopped the instance, which may take long.
  public boolean isStopped() {
    return status == Status.RESTRAINED || status == Status.SUSPENDED;
  }

  /// Whether the instance has a place in the queue of a process.
  public boolean takesTurns() {
    return status == Status.READY || status == Status.RESTRAINED;
  }

  /// The same when the next cause begins.
  Delay at(Moment moment) {
    return new Delay(
        moment.notBefore(current),
        status,
        definitionKey,
        pendingReports,
        callDepth,
        List.of(),
        rest);
  }

  Delay waitingFor(Status reason, long inDefinitionKey) {
    return new Delay(
        current, reason, inDefinitionKey, pendingReports, callDepth, overwritten, rest);
  }

  Delay awaiting(int reports) {
    return new Delay(current, status, definitionKey, reports, callDepth, overwritten, rest);
  }

  Delay reaching(int depth) {
    return new Delay(
        current,
        status,
        definitionKey,
        pendingReports,
        Math.max(callDepth, depth),
        overwritten,
        rest);
  }

  Delay withRest(Moment moment) {
    return new Delay(
        current, status, definitionKey, pendingReports, callDepth, overwritten, moment);
  }

  Delay with(List<Overwritten> variables) {
    return new Delay(current, status, definitionKey, pendingReports, callDepth, variables, rest);
  }
}
