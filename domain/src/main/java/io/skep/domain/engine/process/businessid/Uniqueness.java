package io.skep.domain.engine.process.businessid;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.ClaimBusinessId;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.InstancesCounted;
import java.util.List;

/// Whether business ids are unique, as a partition knows it.
///
/// @param epoch counts the changes of the setting; 0 if it was never on
/// @param awaited partitions that have yet to tell of their instances from before. Until they have,
///   this home grants no id
/// @param early what partitions have reported that heard of a change before this one did
/// @param deferred claims of messages that wait for the change or for those partitions
public record Uniqueness(
    boolean isOn,
    long epoch,
    List<Integer> awaited,
    List<InstancesCounted> early,
    List<ClaimBusinessId> deferred) {
  /// Of a cluster in which it was never on.
  public static final Uniqueness NEVER = new Uniqueness(false, 0, List.of(), List.of(), List.of());

  /// Whether this home knows of all instances that have its ids.
  public boolean isComplete() {
    return awaited.isEmpty();
  }

  public void write(StateWriter out) {
    out.writeBoolean(!isNever());
    if (!isNever()) RecordForm.of(Uniqueness.class).write(this, out);
  }

  /// Whether there is nothing to be stored.
  public boolean isNever() {
    return epoch == 0 && early.isEmpty() && deferred.isEmpty();
  }

  /// Reads what [#write] wrote.
  public static Uniqueness read(StateReader in) {
    return in.readBoolean() ? RecordForm.of(Uniqueness.class).read(in) : NEVER;
  }
}
