package io.skep.domain.engine.process.element.limits;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.HeapLimits;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementEvent.StepsStopped;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Part;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ActivateActivities;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.incident.Incidents;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.message.MessageCommand.ReopenSubscription;
import io.skep.domain.engine.process.message.ProcessSubscription;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.variable.ValueUse;
import io.skep.domain.engine.process.variable.VariableScope;
import io.skep.domain.engine.process.variable.VariableTable;
import io.skep.domain.json.JsonObject;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Keeps requests, messages and signals from growing one process instance beyond
/// [HeapLimits#instanceBytes]. An instance is loaded and stored in one piece, so one that does not
/// fit would crash its broker at every start. Changes that do not enlarge an instance are always
/// accepted, so that it can be repaired and can end.
///
/// Each `refuses` method rejects the turn's command if the variables do not fit, and returns
/// whether it did. A command names its method in its [io.skep.domain.engine.CommandRules].
public final class InstanceSizeLimit {
  private InstanceSizeLimit() {}

  /// Checks the variables of a job's completion, and of the activities that it activates.
  public static boolean refusesCompletion(CompleteJob complete, Turn turn) {
    return refusesJob(complete.jobKey(), complete.variables(), false, turn)
        || (complete.result() != null
            && refusesNew(
                PartKind.JOB.holderOf(complete.jobKey(), turn.state()),
                ofActivities(complete.result().activities()),
                turn));
  }

  /// Checks the variables of a user task's completion.
  public static boolean refusesTask(CompleteUserTask complete, Turn turn) {
    long scopeKey = PartKind.USER_TASK.holderOf(complete.userTaskKey(), turn.state());
    return refuses(scopeKey, complete.variables(), false, turn);
  }

  /// Checks the variables of activities in an ad-hoc sub-process.
  public static boolean refusesActivities(ActivateActivities activate, Turn turn) {
    return refusesNew(activate.elementInstanceKey(), ofActivities(activate.activities()), turn);
  }

  /// Raises an incident if the variables of a message or a signal do not fit. An instance that the
  /// [MemoryLimit] has stopped has its incident, and declines every event that can repeat.
  ///
  /// @param subscription the subscription that the message or signal has reached
  /// @param isOnce whether the event occurs only once; otherwise each occurrence may add a scope
  /// @return whether the instance declines the message or signal
  public static boolean declines(
      Part subscription, boolean isOnce, JsonObject variables, Turn turn) {
    ElementInstance holder = turn.state().elements().get(subscription.elementInstanceKey());
    ElementInstance process = turn.state().elements().get(holder.processInstanceKey());
    boolean isMessage = subscription instanceof ProcessSubscription;
    if (!isOnce && process.isAtElementLimit()) {
      List<Command> reopen = List.of(new ReopenSubscription(subscription.key()));
      if (isMessage) turn.append(new StepsStopped(process.key(), process.stoppedBy(), reopen));
      return true;
    }
    String excess = isOnce ? null : excessOfQueue(process, variables, turn);
    if (excess == null && !surelyFits(holder, variables, turn)) {
      long growth =
          isOnce ? growth(holder, variables, false, turn) : VariableTable.bytesOf(variables);
      excess = excess(holder, growth, turn);
    }
    if (excess == null) return false;
    // A buffered message can be delivered again. Storing a signal would need the missing space.
    List<Command> retry =
        isMessage ? List.of(new ReopenSubscription(subscription.key())) : List.of();
    long incidentKey = process.stoppedBy();
    if (incidentKey == 0 || turn.state().incidents().get(incidentKey) == null) {
      String message =
          "%s Then resolve the incident. The instance has not taken a %s."
              .formatted(
                  excess,
                  isMessage
                      ? "message, which it gets then if it is still kept"
                      : "signal, which does not come again");
      Incidents.raise(process, IncidentType.MESSAGE_SIZE_EXCEEDED, message, turn);
      incidentKey = turn.lastKey();
    } else if (retry.isEmpty()) {
      return true;
    }
    turn.append(new StepsStopped(process.key(), incidentKey, retry));
    return true;
  }

  /// Events wait in their instance during a pause or a hold, so their handlers cannot end.
  private static @Nullable String excessOfQueue(
      ElementInstance process, JsonObject variables, Turn turn) {
    if (process.queuedSteps() == null || process.queuedSteps().eventBytes() == 0) return null;
    long limit = turn.limits().instanceBytes();
    if (process.queuedSteps().eventBytes() + VariableTable.bytesOf(variables) <= limit) return null;
    return "Expected at most %d bytes of messages and signals to wait in process instance '%d' while its process is paused or held. Resume the process, or wait for the hold to end."
        .formatted(limit, process.key());
  }

  /// Checks variables that are set at the element instance of a job.
  public static boolean refusesJob(long key, JsonObject variables, boolean local, Turn turn) {
    return variables.size() > 0
        && refuses(PartKind.JOB.holderOf(key, turn.state()), variables, local, turn);
  }

  /// Checks variables that are set at an element instance.
  public static boolean refuses(long scopeKey, JsonObject variables, boolean local, Turn turn) {
    return rejects(excessOf(scopeKey, variables, local, turn), turn);
  }

  /// Why variables do not fit at an element instance; `null` if they do.
  public static @Nullable String excessOf(
      long scopeKey, JsonObject variables, boolean local, Turn turn) {
    ElementInstance scope = turn.sender().visible(turn.state().elements().get(scopeKey));
    if (scope == null || surelyFits(scope, variables, turn)) return null;
    return excess(scope, growth(scope, variables, local, turn), turn);
  }

  /// Checks the given number of bytes of variables for scopes that are about to be created.
  public static boolean refusesNew(long scopeKey, long bytes, Turn turn) {
    if (bytes == 0) return false;
    ElementInstance scope = turn.sender().visible(turn.state().elements().get(scopeKey));
    return scope != null && rejects(excess(scope, bytes, turn), turn);
  }

  private static boolean rejects(@Nullable String excess, Turn turn) {
    if (excess != null) turn.reject(Reason.INVALID_STATE, excess);
    return excess != null;
  }

  /// A fast check by upper bounds, which reads no variable and settles the usual case.
  private static boolean surelyFits(ElementInstance scope, JsonObject variables, Turn turn) {
    long most = scope.owner().mostVariableBytes() + VariableTable.mostBytesOf(variables);
    return most <= turn.limits().instanceBytes();
  }

  /// The net growth of an instance in bytes: the new variables minus those that they replace.
  private static long growth(ElementInstance at, JsonObject variables, boolean local, Turn turn) {
    long bytes = VariableTable.bytesOf(variables);
    Set<ValueUse> repeated = null;
    for (int i = 0; i < variables.size(); i++) {
      String name = variables.name(i);
      for (long key = at.key(); key != 0; key = turn.state().elements().get(key).scopeKey()) {
        VariableScope scope = turn.state().variables().get(key);
        int known = scope == null ? -1 : scope.indexOf(name);
        if (scope != null && known >= 0) {
          ValueUse use = ValueUse.of(scope, known);
          boolean stays = false;
          if (use != null && !scope.hasValue(known, variables, i)) {
            if (repeated == null)
              repeated = turn.state().variables().repeatedUses(at.processInstanceKey());
            stays = repeated.contains(use);
          }
          // Other scopes keep a repeated value. A small value may replace it in any case.
          bytes -=
              VariableTable.bytesOf(name, stays ? JsonObject.LARGE_BYTES : scope.length(known));
        }
        if (known >= 0 || local) break;
      }
    }
    return bytes;
  }

  /// @return the error message, or `null` if the growth fits
  private static @Nullable String excess(ElementInstance at, long growth, Turn turn) {
    long limit = turn.limits().instanceBytes();
    if (growth <= 0 || at.owner().mostVariableBytes() + growth <= limit) return null;
    long bytes = turn.state().variables().measure(at.processInstanceKey()) + growth;
    if (bytes <= limit) return null;
    return "Expected at most %d bytes of variables in process instance '%d', but there would be %d. Set large ones to null, or give the brokers more SKEP_MEMORY."
        .formatted(limit, at.processInstanceKey(), bytes);
  }

  private static long ofActivities(List<Activity> activities) {
    long bytes = 0;
    for (Activity activity : activities) bytes += VariableTable.bytesOf(activity.variables());
    return bytes;
  }
}
