package io.skep.adapter.history.search;

import io.skep.domain.view.Entity;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.value.BpmnElementType;
import io.skep.domain.view.value.JobListenerEventType;
import io.skep.domain.view.value.MessageSubscriptionState;
import io.skep.domain.view.value.WaitStateType;

/// The SQL view of what active elements wait for, over the other tables. Events that only accompany
/// an element, such as boundary events, do not count.
final class WaitStateRows {
  private WaitStateRows() {}

  /// The statement behind the view, with the columns of [Entity#WAIT_STATE].
  static String select() {
    return String.join(
        " UNION ALL ",
        part(
            WaitStateType.JOB,
            "'jobKey', CAST(w.id AS TEXT), 'jobType', w.type, 'jobKind', "
                + name(JobFields.KIND)
                + ", 'listenerEventType', CASE WHEN w.listenerEventType = "
                + JobListenerEventType.UNSPECIFIED.number()
                + " THEN NULL ELSE "
                + name(JobFields.LISTENER_EVENT_TYPE)
                + " END, 'retries', w.retries",
            "job w WHERE w.endTime IS NULL"),
        part(
            WaitStateType.USER_TASK,
            "'taskKey', CAST(w.id AS TEXT), 'dueDate',"
                + " strftime('%Y-%m-%dT%H:%M:%fZ', w.dueDate / 1000.0, 'unixepoch')",
            "user_task w WHERE w.completionDate IS NULL"),
        part(
            WaitStateType.MESSAGE,
            "'messageName', w.messageName, 'correlationKey', w.correlationKey",
            "message_subscription w, element_instance e WHERE w.messageSubscriptionState = "
                + MessageSubscriptionState.CREATED.number()
                + " AND e.id = w.elementInstanceKey AND (e.place = w.place OR EXISTS("
                + "SELECT 1 FROM place p WHERE p.id = e.place AND p.elementType = "
                + BpmnElementType.EVENT_BASED_GATEWAY.number()
                + "))"),
        "SELECT w.id, w.place, w.elementInstanceKey, w.processInstanceKey, w.waitStateType,"
            + " w.details FROM event_subscription w WHERE w.waitStateType <> "
            + WaitStateType.AD_HOC_ACTIVATION.number()
            + " OR (NOT EXISTS(SELECT 1 FROM element_instance e"
            + " WHERE e.processInstanceKey = w.processInstanceKey"
            + " AND e.elementInstanceScopeKey = w.id AND e.endDate IS NULL)"
            + " AND NOT EXISTS(SELECT 1 FROM job j WHERE j.processInstanceKey = w.processInstanceKey"
            + " AND j.elementInstanceKey = w.id AND j.endTime IS NULL))");
  }

  private static String part(WaitStateType type, String details, String from) {
    return "SELECT w.id, w.place, w.elementInstanceKey, w.processInstanceKey, %d AS waitStateType, json_object('waitStateType', '%s', %s) AS details FROM %s"
        .formatted(type.number(), type, details, from);
  }

  /// The SQL expression for the name of a choice that is stored as a number.
  private static String name(Field field) {
    var names = new StringBuilder("CASE w.").append(field.name());
    for (int i = 0; i < field.choices().size(); i++)
      names.append(" WHEN %d THEN '%s'".formatted(i, field.choices().get(i)));
    return names.append(" END").toString();
  }
}
