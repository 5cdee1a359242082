package io.skep.domain.engine.process.usertask.listener;

import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.expression.StaticText;
import io.skep.domain.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A task listener for all user tasks, whatever their process. Its components follow the
/// compatibility rules of [io.skep.domain.encoding.RecordForm].
///
/// @param id a unique ID, chosen by the user
/// @param steps the life cycle events that it listens to; at least one
/// @param type the job type
/// @param retries 1 or more
/// @param afterOthers whether the model's listeners run first
/// @param priority 0 to 100; listeners with a higher priority run first
public record GlobalListener(
    String id,
    List<TaskStep> steps,
    String type,
    int retries,
    boolean afterOthers,
    int priority,
    ListenerSource source) {
  public static final int RETRIES = 3;
  public static final int PRIORITY = 50;
  public static final int MAX_PRIORITY = 100;

  /// The order in which listeners run, apart from [#afterOthers].
  public static final Comparator<GlobalListener> ORDER =
      Comparator.comparingInt(GlobalListener::priority)
          .reversed()
          .thenComparing(GlobalListener::id);

  /// Why the listener is invalid, `null` if it is valid.
  public @Nullable String problem() {
    if (id.isBlank()) return "id must not be empty";
    if (type.isBlank()) return "type must not be empty";
    if (steps.isEmpty()) return "eventTypes must contain at least one event";
    if (retries < 1) return "retries must be 1 or more, but is %d".formatted(retries);
    if (priority < 0 || priority > MAX_PRIORITY)
      return "priority must be from 0 to %d, but is %d".formatted(MAX_PRIORITY, priority);
    return null;
  }

  /// Whether this listener runs for the event of the given job kind.
  boolean hears(JobKind kind) {
    for (TaskStep step : steps) if (step.isToldBy(kind)) return true;
    return false;
  }

  /// The equivalent [Listener] of a model, for one kind of event.
  public Listener asked(JobKind kind) {
    return new Listener(
        kind,
        StaticText.string(type),
        StaticText.of(Integer.toString(retries)),
        JsonObject.empty());
  }
}
