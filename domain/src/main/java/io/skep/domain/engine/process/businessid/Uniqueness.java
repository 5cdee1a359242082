package io.skep.domain.engine.process.businessid;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.ClaimBusinessId;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.InstancesCounted;
import java.util.List;

/// A partition's copy of the setting that makes business IDs unique, with the progress of switching
/// it on.
///
/// @param epoch counts the changes of the setting; 0 if it was never on
/// @param awaited the partitions that have not yet reported their existing instances. This home
///   grants no ID until they have
/// @param early reports from partitions that learned of a change before this partition did
/// @param deferred claims of messages that wait for the change or for the awaited partitions
public record Uniqueness(
    boolean isOn,
    long epoch,
    List<Integer> awaited,
    List<InstancesCounted> early,
    List<ClaimBusinessId> deferred) {
  /// The state of a cluster in which uniqueness was never on.
  public static final Uniqueness NEVER = new Uniqueness(false, 0, List.of(), List.of(), List.of());

  /// Whether this home knows of all instances that have its ids.
  public boolean isComplete() {
    return awaited.isEmpty();
  }

  public void write(StateWriter out) {
    out.writeBoolean(!isNever());
    if (!isNever()) RecordForm.of(Uniqueness.class).write(this, out);
  }

  /// Whether this is the initial state, which needs no storage.
  public boolean isNever() {
    return epoch == 0 && early.isEmpty() && deferred.isEmpty();
  }

  /// Reads what [#write] wrote.
  public static Uniqueness read(StateReader in) {
    return in.readBoolean() ? RecordForm.of(Uniqueness.class).read(in) : NEVER;
  }
}
