package io.skep.domain.engine.operation.transfer;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.element.task.TaskModels;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.usertask.TaskDraftSaved;
import io.skep.domain.engine.process.usertask.TaskDrafts;
import io.skep.domain.engine.process.usertask.TaskListeners;
import io.skep.domain.engine.process.usertask.UserTaskDetails;
import io.skep.domain.engine.process.usertask.UserTaskEvent;
import io.skep.domain.engine.process.usertask.UserTaskEvent.Step;
import io.skep.domain.engine.process.usertask.UserTaskTransition;
import io.skep.domain.engine.process.usertask.UserTaskWaiting;
import io.skep.domain.engine.process.usertask.VariableScoping;
import io.skep.domain.engine.process.usertask.listener.GlobalListener;
import io.skep.domain.engine.process.usertask.listener.ListenerSource;
import io.skep.domain.engine.process.usertask.listener.TaskStep;
import io.skep.domain.json.JsonObject;
import java.time.DateTimeException;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Installs imported user tasks, with their drafts and any change that waits for a task listener.
final class TaskImport {
  private static final List<Step> CHANGES =
      List.of(Step.CREATING, Step.ASSIGNING, Step.UPDATING, Step.COMPLETING);

  private final Installation in;
  private final Turn turn;

  /// By the keys of process instances.
  private final Map<Long, Long> draftBytes = new HashMap<>();

  TaskImport(Installation in) {
    this.in = in;
    turn = in.turn;
  }

  void install(Imported it) {
    boolean isNative = it.element() instanceof NativeUserTask;
    if (!isNative && !(it.element() instanceof UserJobTask) && !it.given.has("draft")) return;
    if (it.stage == Stage.ACTIVE || it.stage == Stage.COMPLETING) draft(it);
    else if (it.given.has("draft")) it.given.get("draft").expected("no draft in this state");
    if (!isNative || (it.stage != Stage.ACTIVE && it.stage != Stage.TERMINATING)) return;
    Given given = it.given.get("userTask");
    UserTaskDetails details;
    if (!given.isAbsent()) {
      details = withForm(details(given, it), given, it);
    } else {
      if (in.isExact || it.stage != Stage.ACTIVE || in.steps.ends(it)) return;
      details = it.evaluated(given, TaskModels.details(it.self(), turn));
      given.workedOut("a task as the model describes it");
    }
    if (details != null) create(given, details, it);
  }

  private void draft(Imported it) {
    Given given = it.given.get("draft");
    JsonObject draft = given.object();
    if (draft.isEmpty()) return;
    long bytes =
        draftBytes.merge(it.place.processInstanceKey(), (long) draft.text().length, Long::sum);
    if (bytes > TaskDrafts.MAX_BYTES)
      given.fault(
          "Expected at most %d bytes in the drafts of an instance, but there are more",
          TaskDrafts.MAX_BYTES);
    else turn.append(new TaskDraftSaved(turn.nextKey(), it.place, draft));
  }

  private UserTaskDetails details(Given given, Imported it) {
    Given form = given.get("form");
    return new UserTaskDetails(
        given.get("assignee").text(""),
        given.get("candidateGroups").texts(),
        given.get("candidateUsers").texts(),
        date(given.get("dueDate")),
        date(given.get("followUpDate")),
        form.isAbsent() ? -1 : Lookups.form(form, it.place.definition().tenantId(), turn),
        given.get("externalForm").text(""),
        given
            .get("priority")
            .integer(
                UserTaskDetails.USUAL_PRIORITY,
                UserTaskDetails.LOWEST_PRIORITY,
                UserTaskDetails.HIGHEST_PRIORITY));
  }

  private static String date(Given given) {
    String text = given.text("");
    try {
      return text.isEmpty() ? "" : ZonedDateTime.parse(text, given.zonedFormat()).toString();
    } catch (DateTimeException e) {
      given.expected("a date and time such as 2026-01-01T09:00:00Z");
      return "";
    }
  }

  private @Nullable UserTaskDetails withForm(UserTaskDetails details, Given given, Imported it) {
    boolean hasForm = given.has("form") || given.has("externalForm");
    if (in.isExact || hasForm || ((NativeUserTask) it.element()).assignment().form() == null)
      return details;
    given.get("form").workedOut("the model's");
    return it.evaluated(given.get("form"), TaskModels.withForm(details, it.self(), turn));
  }

  private void create(Given given, UserTaskDetails details, Imported it) {
    long key = turn.nextKey();
    long atMs = given.get("createdAt").pastTime(it.given.get("startedAt").pastTime(turn.nowMs()));
    in.findings.name(NewKey.Kind.USER_TASK, given, key);
    Given change = given.get("change");
    Step waiting = stepOf(change, it);
    append(key, Step.CREATING, details, atMs, it);
    if (waiting != Step.CREATING) append(key, Step.CREATED, details, atMs, it);
    if (waiting == null) return;
    UserTaskTransition transition = transition(change, waiting, details, it);
    if (waiting != Step.CREATING) append(key, waiting, transition.to(), atMs, it);
    turn.append(new UserTaskWaiting(key, transition));
  }

  private void append(long key, Step step, UserTaskDetails details, long atMs, Imported it) {
    turn.append(
        new UserTaskEvent(
            key,
            step,
            it.place,
            UserTaskEvent.IMPORT,
            details,
            List.of(),
            Turn.nothing(),
            atMs,
            "",
            ""));
  }

  /// Returns the change that waits for a listener, or `null` if there is none.
  private static @Nullable Step stepOf(Given change, Imported it) {
    List<Step> possible = it.stage == Stage.TERMINATING ? List.of(Step.CANCELING) : CHANGES;
    Step step = change.get("event").oneOf(possible);
    if (step != null) return step;
    String kind = it.given.get("job").get("kind").text("");
    for (Step each : possible) if (kindOf(each).name().equals(kind)) return each;
    if (it.stage == Stage.TERMINATING) return Step.CANCELING;
    if (!change.isAbsent()) change.get("event").expected("one of " + possible);
    change.skip();
    return null;
  }

  static JobKind kindOf(Step step) {
    return JobKind.valueOf(step.name() + "_LISTENER");
  }

  private UserTaskTransition transition(
      Given change, Step step, UserTaskDetails details, Imported it) {
    JobKind kind = kindOf(step);
    UserTaskDetails to = details;
    if (change.has("to"))
      to = details(change.get("to"), it).withForm(details.formKey(), details.externalForm());
    List<GlobalListener> global =
        change.get("globalListeners").items().stream().map(each -> global(each, step)).toList();
    int listener = change.get("listener").integer(-1, 0, Integer.MAX_VALUE - 1);
    if (listener < 0) {
      if (global.isEmpty() && !in.isExact) global = turn.state().globalListeners().hearing(kind);
      String type = it.given.get("job").get("type").text("");
      var asked = TaskListeners.listeners((NativeUserTask) it.element(), kind, global);
      listener = JobImport.placeOf(asked, kind, type);
      if (listener < 0)
        change.fault("Expected a change that triggers a listener, but no listener matches");
      change.get("listener").workedOut(listener + ", by the kind and type of the job");
    }
    return new UserTaskTransition(
        kind,
        change.get("action").text(""),
        to,
        change.get("assignee").text(""),
        change.get("variables").object(),
        Math.max(0, listener),
        false,
        0,
        step == Step.UPDATING
            ? change.get("variableScope").oneOf(List.of(VariableScoping.values()))
            : null,
        global);
  }

  private static GlobalListener global(Given given, Step step) {
    var listener =
        new GlobalListener(
            given.get("id").text(""),
            List.of(TaskStep.valueOf(step.name())),
            given.get("type").text(""),
            given.get("retries").integer(GlobalListener.RETRIES, 1, Integer.MAX_VALUE),
            given.get("afterNonGlobal").flag(),
            GlobalListener.PRIORITY,
            ListenerSource.API);
    String problem = listener.problem();
    if (problem != null) given.fault("Expected a global listener, but its %s", problem);
    return listener;
  }
}
