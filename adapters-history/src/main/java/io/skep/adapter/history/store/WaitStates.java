package io.skep.adapter.history.store;

import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;

/// What active elements wait for: a view of tables that say so already. What only accompanies an
/// element, such as a boundary event, is not waited for.
final class WaitStates {
  private WaitStates() {}

  /// The statement behind the view, with the columns of [Entity#WAIT_STATE].
  static String select() {
    return String.join(
        " UNION ALL ",
        part(
            "JOB",
            "'jobKey', CAST(w.id AS TEXT), 'jobType', w.type, 'jobKind', "
                + name("kind")
                + ", 'listenerEventType', CASE WHEN w.listenerEventType = 0 THEN NULL ELSE "
                + name("listenerEventType")
                + " END, 'retries', w.retries",
            "job w WHERE w.endTime IS NULL"),
        part(
            "USER_TASK",
            "'taskKey', CAST(w.id AS TEXT), 'dueDate',"
                + " strftime('%Y-%m-%dT%H:%M:%fZ', w.dueDate / 1000.0, 'unixepoch')",
            "user_task w WHERE w.completionDate IS NULL"),
        part(
            "MESSAGE",
            "'messageName', w.messageName, 'correlationKey', w.correlationKey",
            "message_subscription w, element_instance e WHERE w.messageSubscriptionState = 0"
                + " AND e.id = w.elementInstanceKey AND (e.place = w.place OR EXISTS("
                + "SELECT 1 FROM place p WHERE p.id = e.place AND p.elementType = "
                + Entity.ELEMENT_INSTANCE.field("type").choices().indexOf("EVENT_BASED_GATEWAY")
                + "))"),
        "SELECT w.id, w.place, w.elementInstanceKey, w.processInstanceKey, w.waitStateType,"
            + " w.details FROM event_subscription w");
  }

  private static String part(String type, String details, String from) {
    return "SELECT w.id, w.place, w.elementInstanceKey, w.processInstanceKey, %d AS waitStateType, json_object('waitStateType', '%s', %s) AS details FROM %s"
        .formatted(type(type), type, details, from);
  }

  private static int type(String name) {
    return Entity.WAIT_STATE.field("waitStateType").choices().indexOf(name);
  }

  /// The name of a choice, which is written as a number.
  private static String name(String column) {
    Field field = Entity.JOB.field(column);
    var names = new StringBuilder("CASE w.").append(column);
    for (int i = 0; i < field.choices().size(); i++)
      names.append(" WHEN %d THEN '%s'".formatted(i, field.choices().get(i)));
    return names.append(" END").toString();
  }
}
