package io.skep.domain.engine.process.usertask;

import static io.skep.domain.engine.Rejection.Reason.INVALID_STATE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.camunda7.Camunda7Variables;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementCommand.TerminateElement;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.engine.process.job.Jobs;
import io.skep.domain.engine.process.queue.Delays;
import io.skep.domain.engine.process.usertask.UserTaskEvent.Step;
import io.skep.domain.engine.process.usertask.listener.GlobalListener;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Runs the listeners of a user task, one job after the other, before the task changes its state. A
/// listener may correct the task's attributes, or deny the transition.
public final class TaskListeners {
  private static final String HEADERS = "io.camunda.zeebe:";

  private TaskListeners() {}

  /// Starts a transition, and finishes it immediately if it has no listeners.
  ///
  /// @return whether the transition has finished
  static boolean begin(UserTask task, UserTaskTransition step, Turn turn) {
    UserTaskEvent begun = event(task, begun(step.event()), step);
    turn.append(begun.step() == Step.COMPLETING ? begun.by(turn.sender().username()) : begun);
    if (callFirst(task, step, turn)) return false;
    boolean isCallersAssignment = begun.step() == Step.ASSIGNING && !step.action().isEmpty();
    finish(task.key(), step, isCallersAssignment ? turn.sender().username() : "", turn);
    return true;
  }

  /// Calls the first listener. The transition keeps the current global listeners, even if they
  /// change before it finishes.
  private static boolean callFirst(UserTask task, UserTaskTransition step, Turn turn) {
    var global = turn.state().globalListeners().hearing(step.event());
    return call(task, global.equals(step.global()) ? step : step.heardBy(global), 0, turn);
  }

  private static List<Listener> listeners(UserTask task, UserTaskTransition step) {
    return listeners((NativeUserTask) task.place().element(), step.event(), step.global());
  }

  /// The listeners in the order in which they run: global ones, the model's, and then the global
  /// ones that are marked to run last.
  public static List<Listener> listeners(
      NativeUserTask element, JobKind event, List<GlobalListener> global) {
    List<Listener> own = element.listeners();
    if (global.isEmpty()) return own;
    var all = new ArrayList<Listener>();
    for (GlobalListener each : global) if (!each.afterOthers()) all.add(each.asked(event));
    all.addAll(own);
    for (GlobalListener each : global) if (each.afterOthers()) all.add(each.asked(event));
    return all;
  }

  /// The listener that a transition waits for, `null` if there is none at its position.
  public static @Nullable Listener asked(UserTask task, UserTaskTransition step) {
    List<Listener> listeners = listeners(task, step);
    return step.listener() < listeners.size() ? listeners.get(step.listener()) : null;
  }

  /// @return whether the task waits for a listener's job, or for an incident from creating that job
  private static boolean call(UserTask task, UserTaskTransition step, int from, Turn turn) {
    List<Listener> listeners = listeners(task, step);
    for (int i = from; i < listeners.size(); i++) {
      Listener listener = listeners.get(i);
      if (listener.kind() != step.event()) continue;
      turn.append(new UserTaskWaiting(task.key(), step.at(i)));
      ElementInstance self = turn.state().elements().get(task.elementInstanceKey());
      Jobs.Offer offer = Jobs.offer(self, listener, headers(task, step), turn);
      if (offer != null) Jobs.create(self, offer, turn);
      return true;
    }
    return false;
  }

  /// The headers of a listener's job: the model's headers, and the task's attributes after the
  /// transition.
  public static JsonObject headers(UserTask task, UserTaskTransition step) {
    JsonObject own = ((NativeUserTask) task.place().element()).headers();
    var headers = new JsonObject.Builder();
    for (int i = 0; i < own.size(); i++) headers.append(own.name(i), own.value(i));
    UserTaskDetails to = step.to();
    add(headers, "action", step.action());
    add(headers, "assignee", to.assignee());
    add(headers, "candidateGroups", list(to.candidateGroups()));
    add(headers, "candidateUsers", list(to.candidateUsers()));
    add(headers, "changedAttributes", list(UserTaskUpdate.changed(task.details(), to)));
    add(headers, "dueDate", to.dueDate());
    add(headers, "followUpDate", to.followUpDate());
    if (to.formKey() >= 0) add(headers, "formKey", Long.toString(to.formKey()));
    add(headers, "priority", Integer.toString(to.priority()));
    add(headers, "userTaskKey", Long.toString(task.key()));
    return headers.build();
  }

  private static void add(JsonObject.Builder headers, String name, String value) {
    if (!value.isEmpty()) headers.append(HEADERS + name, Json.quote(value));
  }

  /// Encodes a list as JSON, because header values are strings.
  private static String list(List<String> texts) {
    return texts.isEmpty() ? "" : new String(JsonArray.ofTexts(texts), UTF_8);
  }

  /// Why a listener's result is invalid, `null` if it is valid.
  @SuppressWarnings("NullAway") // a task whose listener answers has a waiting step
  public static @Nullable String problemOf(JobResult result, long elementInstanceKey, Turn turn) {
    UserTask task = taskOf(elementInstanceKey, turn);
    UserTaskTransition step = task.waiting();
    boolean corrects = result.corrections().size() > 0;
    if (result.denied() && corrects) return "it cannot deny a step and correct it";
    if (result.denied()
        && (step.event() == JobKind.CREATING_LISTENER
            || step.event() == JobKind.CANCELING_LISTENER))
      return "the creation and the cancellation of a task cannot be denied";
    if (!corrects) return null;
    if (step.event() == JobKind.CREATING_LISTENER
        && !step.assignee().isEmpty()
        && UserTaskUpdate.isGiven(result.corrections(), "assignee"))
      return "the model names an assignee, who can be corrected when the task is assigned";
    return UserTaskUpdate.correction(step.to(), result.corrections(), turn).problem();
  }

  /// The variables that a task listener sees. Those that were sent with the pending transition hide
  /// existing variables of the same name.
  public static JsonObject visible(long elementInstanceKey, List<String> names, Turn turn) {
    JsonObject there = Variables.visible(elementInstanceKey, names, turn);
    UserTask task = taskOf(elementInstanceKey, turn);
    if (task == null || task.waiting() == null || task.waiting().variables().isEmpty())
      return there;
    JsonObject given = task.waiting().variables();
    var all = new JsonObject.Builder();
    for (int i = 0; i < given.size(); i++)
      if (names.isEmpty() || names.contains(given.name(i))) all.append(given.name(i), given, i);
    for (int i = 0; i < there.size(); i++)
      if (given.indexOf(there.name(i)) < 0) all.append(there.name(i), there, i);
    return all.build();
  }

  /// Takes the variables of a listener's job under Camunda 7's rules.
  public static void takeVariables(long elementInstanceKey, JsonObject variables, Turn turn) {
    UserTask task = taskOf(elementInstanceKey, turn);
    UserTaskTransition step = Objects.requireNonNull(task.waiting());
    JsonObject now = variables;
    JsonObject later = step.variables().withValuesOf(variables);
    // These join the submitted variables, which a conditional event would otherwise discard.
    if (step.event() == JobKind.COMPLETING_LISTENER) {
      now = Camunda7Variables.localOnes(variables);
      later = Camunda7Variables.withPlainOnes(step.variables(), variables);
    }
    if (!later.isEmpty()) turn.append(new UserTaskWaiting(task.key(), step.with(later)));
    Camunda7Variables.set(turn.state().elements().get(elementInstanceKey), now, turn);
  }

  private static UserTask taskOf(long elementInstanceKey, Turn turn) {
    ElementInstance self = turn.state().elements().get(elementInstanceKey);
    return turn.state().userTasks().get(self.part(PartKind.USER_TASK));
  }

  /// Applies a listener's result: denies the transition, calls the next listener, or finishes.
  static void goOn(long elementInstanceKey, JobResult result, Turn turn) {
    ElementInstance self = turn.state().elements().get(elementInstanceKey);
    if (self == null || Delays.isStaleListener(self, turn)) return;
    UserTask task = taskOf(elementInstanceKey, turn);
    if (task == null || task.waiting() == null) return;
    UserTaskTransition step = task.waiting();
    if (result.denied()) {
      deny(task, step, result.deniedReason(), turn);
      return;
    }
    if (result.corrections().size() > 0) {
      step = step.with(UserTaskUpdate.correction(step.to(), result.corrections(), turn).result());
      turn.append(event(task, Step.CORRECTED, step));
    }
    if (!call(task, step, step.listener() + 1, turn)) finish(task.key(), step, "", turn);
  }

  private static void deny(UserTask task, UserTaskTransition step, String reason, Turn turn) {
    Step denied =
        switch (step.event()) {
          case ASSIGNING_LISTENER -> Step.ASSIGNMENT_DENIED;
          case UPDATING_LISTENER -> Step.UPDATE_DENIED;
          default -> Step.COMPLETION_DENIED;
        };
    turn.append(event(task, denied, step.with(task.details())).because(reason));
    if (!step.awaited()) return;
    turn.reply(
        step.request(),
        new Rejection(
            INVALID_STATE,
            "Expected to %s user task with key '%d', but a listener has denied it%s"
                .formatted(
                    step.action(), task.key(), reason.isEmpty() ? "" : ". Reason: " + reason)));
  }

  /// Ends a transition whose listener has thrown an error that an event catches. As in Camunda 7,
  /// the submitted variables are set, and the request succeeds.
  public static void endByError(ElementInstance self, Turn turn) {
    UserTask task = taskOf(self.key(), turn);
    UserTaskTransition step = Objects.requireNonNull(task.waiting());
    turn.append(new UserTaskWaiting(task.key(), step.answered()));
    long key = task.key();
    if (step.setting() != null)
      key =
          Variables.set(
              self.key(), step.variables(), step.setting() == VariableScoping.LOCAL, turn);
    else if (step.event() == JobKind.COMPLETING_LISTENER)
      Camunda7Variables.set(self, step.variables(), turn);
    if (step.awaited()) turn.reply(step.request(), new Answer.Done(key));
  }

  /// Runs the listeners again from the first one, after an incident was resolved.
  public static void resume(ElementInstance self, Turn turn) {
    UserTask task = turn.state().userTasks().get(self.part(PartKind.USER_TASK));
    if (task == null || task.waiting() == null) return;
    UserTaskTransition step = task.waiting();
    if (!callFirst(task, step, turn)) finish(task.key(), step, "", turn);
  }

  private static void finish(long key, UserTaskTransition step, String username, Turn turn) {
    UserTask task = turn.state().userTasks().get(key);
    if (!task.details().assignee().equals(step.to().assignee()))
      TaskPostponements.endAll(task, turn);
    turn.append(event(task, done(step.event()), step).by(username));
    if (step.setting() != null)
      key =
          Variables.set(
              task.elementInstanceKey(),
              step.variables(),
              step.setting() == VariableScoping.LOCAL,
              turn);
    if (step.awaited()) turn.reply(step.request(), new Answer.Done(key));
    switch (step.event()) {
      case CREATING_LISTENER -> {
        if (!step.assignee().isEmpty())
          begin(
              turn.state().userTasks().get(key),
              UserTasks.step(JobKind.ASSIGNING_LISTENER, step.to().withAssignee(step.assignee())),
              turn);
      }
      case COMPLETING_LISTENER ->
          turn.then(new CompleteElement(task.elementInstanceKey(), step.variables()));
      case CANCELING_LISTENER -> turn.then(new TerminateElement(task.elementInstanceKey()));
      default -> {}
    }
  }

  /// Cancels a task whose element instance ends.
  ///
  /// @return whether a listener runs first; the element is terminated again afterward
  public static boolean cancel(long key, Turn turn) {
    UserTask task = turn.state().userTasks().get(key);
    abandon(task, turn);
    UserTaskTransition step = UserTasks.step(JobKind.CANCELING_LISTENER, task.details());
    turn.append(event(task, Step.CANCELING, step));
    if (callFirst(task, step, turn)) return true;
    turn.append(event(task, Step.CANCELED, step));
    return false;
  }

  /// Rejects the request that waits for a transition of a canceled task.
  private static void abandon(UserTask task, Turn turn) {
    UserTaskTransition step = task.waiting();
    if (step == null || !step.awaited()) return;
    turn.reply(
        step.request(),
        new Rejection(
            INVALID_STATE,
            "Expected to %s user task with key '%d', but it was canceled meanwhile"
                .formatted(step.action(), task.key())));
  }

  private static UserTaskEvent event(UserTask task, Step kind, UserTaskTransition step) {
    return new UserTaskEvent(
        task.key(),
        kind,
        task.place(),
        step.action(),
        step.to(),
        UserTaskUpdate.changed(task.details(), step.to()),
        step.variables(),
        task.createdAtMs(),
        "",
        "");
  }

  private static Step begun(JobKind event) {
    return switch (event) {
      case CREATING_LISTENER -> Step.CREATING;
      case ASSIGNING_LISTENER -> Step.ASSIGNING;
      case UPDATING_LISTENER -> Step.UPDATING;
      case COMPLETING_LISTENER -> Step.COMPLETING;
      default -> Step.CANCELING;
    };
  }

  private static Step done(JobKind event) {
    return switch (event) {
      case CREATING_LISTENER -> Step.CREATED;
      case ASSIGNING_LISTENER -> Step.ASSIGNED;
      case UPDATING_LISTENER -> Step.UPDATED;
      case COMPLETING_LISTENER -> Step.COMPLETED;
      default -> Step.CANCELED;
    };
  }
}
