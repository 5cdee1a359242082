package io.skep.domain.engine.process.usertask;

import static io.skep.domain.engine.Rejection.Reason.INVALID_STATE;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementEvent.TaskPostponed;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Part;
import io.skep.domain.engine.process.usertask.UserTaskCommand.PostponeTask;
import io.skep.domain.json.JsonObject;
import java.util.HexFormat;

/// Keeps until when users have postponed a task. The task's element instance stores that as an
/// object, with a time in epoch milliseconds for each [#memberOf] a user, or for [#EVERYONE].
public final class TaskPostponements {
  /// The member for a postponement that all callers see: that of the assignee, and one without
  /// authentication.
  public static final String EVERYONE = "everyone";

  /// How many users can have postponed one unassigned task at a time.
  static final int MAX_USERS = 100;

  private TaskPostponements() {}

  /// The member for a user's postponement of an unassigned task. It has no character that the path
  /// of a search condition forbids.
  ///
  /// @param username empty without authentication
  public static String memberOf(String username) {
    if (username.isEmpty()) return EVERYONE;
    var member = new StringBuilder("user:");
    for (int i = 0; i < username.length(); i++) {
      char c = username.charAt(i);
      if (c < ' ' || c == '"' || c == '\\' || c == '%')
        member.append('%').append(HexFormat.of().toHexDigits((byte) c));
      else member.append(c);
    }
    return member.toString();
  }

  /// The time in a member, in epoch milliseconds; 0 if there is no such member.
  public static long untilMs(JsonObject postponements, String member) {
    int at = postponements.indexOf(member);
    return at < 0 ? 0 : Long.parseLong(new String(postponements.value(at), US_ASCII));
  }

  /// Replaces a user's postponement, and drops those that have expired.
  ///
  /// @param task a user task, or the job of one
  /// @param assignee of the task; empty if it has none
  /// @return whether it is stored; otherwise this method has rejected the command
  static boolean postpone(Part task, String assignee, PostponeTask command, Turn turn) {
    String username = command.username();
    if (!assignee.isEmpty() && !username.isEmpty() && !assignee.equals(username)) {
      turn.reject(
          INVALID_STATE,
          "Expected to postpone user task with key '%d' for '%s', but it is assigned to '%s'"
              .formatted(task.key(), username, assignee));
      return false;
    }
    String own = assignee.isEmpty() ? memberOf(username) : EVERYONE;
    JsonObject before = holderOf(task, turn).taskPostponements();
    var kept = new JsonObject.Builder();
    for (int i = 0; i < before.size(); i++) {
      String member = before.name(i);
      if (!member.equals(own) && untilMs(before, member) > turn.nowMs())
        kept.append(member, before, i);
    }
    if (command.untilMs() > turn.nowMs())
      kept.append(own, Long.toString(command.untilMs()).getBytes(US_ASCII));
    JsonObject after = kept.build();
    if (after.size() > MAX_USERS) {
      turn.reject(
          INVALID_STATE,
          "Expected at most %d users to postpone user task with key '%d', but there would be more. Claim the task first"
              .formatted(MAX_USERS, task.key()));
      return false;
    }
    store(task, after, turn);
    return true;
  }

  /// Ends all postponements of a task whose assignee changes.
  static void endAll(Part task, Turn turn) {
    store(task, JsonObject.empty(), turn);
  }

  private static void store(Part task, JsonObject postponements, Turn turn) {
    ElementInstance holder = holderOf(task, turn);
    if (!postponements.equals(holder.taskPostponements()))
      turn.append(new TaskPostponed(holder.place(), postponements));
  }

  private static ElementInstance holderOf(Part task, Turn turn) {
    return turn.state().elements().get(task.elementInstanceKey());
  }
}
