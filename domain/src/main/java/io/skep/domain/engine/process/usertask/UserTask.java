package io.skep.domain.engine.process.usertask;

import io.skep.domain.encoding.Fields;
import io.skep.domain.encoding.Numbered;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.Weight;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.PlacedPart;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.usertask.listener.GlobalListener;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The stored state of an open native user task: its attributes, and any transition that waits for
/// listeners.
public final class UserTask extends PlacedPart {
  UserTaskDetails details;

  /// The transition that waits for a listener, `null` if there is none.
  @Nullable UserTaskTransition waiting;

  /// Epoch milliseconds; 0 for a task from before logic version 3.
  private long createdAtMs;

  UserTask(long key, Place place, UserTaskDetails details, long createdAtMs) {
    super(key, place);
    this.details = details;
    this.createdAtMs = createdAtMs;
  }

  @Override
  protected long weighContent() {
    if (waiting == null) return weigh(details);
    return weigh(details) + weigh(waiting.to()) + Weight.of(waiting.variables());
  }

  private static long weigh(UserTaskDetails of) {
    return Weight.of(of.assignee())
        + Weight.of(of.candidateGroups())
        + Weight.of(of.candidateUsers())
        + Weight.of(of.externalForm());
  }

  @Override
  public void fields(Fields fields) {
    details = details(details, 1, fields);
    waiting(fields);
    createdAtMs = fields.laterNumber(26, createdAtMs);
  }

  @SuppressWarnings("NullAway") // the step without an event only gives defaults for reading
  private void waiting(Fields fields) {
    int event = fields.integer(9, waiting == null ? 0 : waiting.event().number());
    if (event == 0) return;
    UserTaskTransition step =
        waiting == null ? UserTasks.step(null, UserTaskDetails.UNREAD) : waiting;
    waiting =
        new UserTaskTransition(
            Numbered.of(event, JobKind.ALL),
            fields.text(10, step.action()),
            details(step.to(), 11, fields),
            fields.text(19, step.assignee()),
            fields.object(20, step.variables()),
            fields.integer(21, step.listener()),
            fields.flag(22, step.awaited()),
            fields.number(23, step.request()),
            setting(fields.laterInteger(24, step.setting() == null ? 0 : step.setting().number())),
            global(fields, step.global()));
  }

  @SuppressWarnings("ReferenceEquality") // the same array means that nothing was read
  private static List<GlobalListener> global(Fields fields, List<GlobalListener> listeners) {
    byte[] bytes = null;
    if (!listeners.isEmpty()) {
      var out = new StateWriter();
      GlobalListenerTable.write(listeners, out);
      bytes = out.toBytes();
    }
    byte[] read = fields.bytes(25, bytes);
    return read == bytes ? listeners : GlobalListenerTable.readAll(new StateReader(read));
  }

  private static @Nullable VariableScoping setting(int number) {
    return number == 0 ? null : Numbered.of(number, VariableScoping.ALL);
  }

  /// @param first the number of the first field
  private static UserTaskDetails details(UserTaskDetails of, int first, Fields fields) {
    return new UserTaskDetails(
        fields.text(first, of.assignee()),
        fields.texts(first + 1, of.candidateGroups()),
        fields.texts(first + 2, of.candidateUsers()),
        fields.text(first + 3, of.dueDate()),
        fields.text(first + 4, of.followUpDate()),
        fields.number(first + 5, of.formKey()),
        fields.text(first + 6, of.externalForm()),
        fields.integer(first + 7, of.priority()));
  }

  /// The transition that waits for a listener, `null` if there is none.
  public @Nullable UserTaskTransition waiting() {
    return waiting;
  }

  /// Epoch milliseconds; 0 if it is not known.
  public long createdAtMs() {
    return createdAtMs;
  }

  public UserTaskDetails details() {
    return details;
  }
}
