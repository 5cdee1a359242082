package io.skep.domain.engine.admin.notification;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.notification.NotificationCommand.ReadNotificationProgress;
import io.skep.domain.engine.admin.notification.NotificationCommand.StartNotification;
import io.skep.domain.engine.admin.notification.NotificationProgress.Mark;
import io.skep.domain.engine.kernel.setting.SettingChanged;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.instance.Creations;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import java.util.List;

/// Handles the [NotificationCommand]s.
public final class Notifications {
  /// The tag of each notifying instance, which the instances that it calls inherit. Events of
  /// instances with this tag are not delivered.
  public static final String TAG = "skep-notification";

  private static final InstanceDetails TAGGED = new InstanceDetails(List.of(TAG), "", List.of());

  private Notifications() {}

  public static void process(NotificationCommand command, Turn turn) {
    NotificationProgress progress = turn.state().settings().get(NotificationProgress.SETTING);
    switch (command) {
      case ReadNotificationProgress _ ->
          turn.answer(new Answer.NotificationProgressRead(turn.machineMs(), progress));
      case StartNotification start -> {
        Mark mark = start.mark();
        if (progress.untilMs(mark.tenantId(), mark.event()) != start.expectedMs()) return;
        if (start.bpmnProcessId().isEmpty() || startInstance(start, turn))
          turn.append(new SettingChanged<>(-1, NotificationProgress.SETTING, progress.with(mark)));
      }
    }
  }

  /// @return `false` if the command was rejected
  private static boolean startInstance(StartNotification start, Turn turn) {
    var create =
        new CreateProcessInstance(
            start.bpmnProcessId(), -1, -1, start.variables(), null, start.mark().tenantId());
    ProcessDefinition latest = Creations.validate(create, turn);
    if (latest == null) return false;
    if (latest.model().root().startEvent() < 0) {
      turn.reject(
          Reason.INVALID_STATE,
          "Expected process '%s' to have a none start event, but it has none"
              .formatted(latest.bpmnProcessId()));
      return false;
    }
    ProcessDefinition chosen = Creations.rolledOut(create, latest, turn);
    long key = Creations.announce(chosen, start.variables(), TAGGED, turn);
    turn.answer(new Answer.Done(key));
    Creations.enter(key, chosen, List.of(), TAGGED, turn);
    return true;
  }
}
