package io.skep.analysis.explain;

import static io.skep.analysis.past.HistoryReader.number;
import static io.skep.analysis.past.HistoryReader.text;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.analysis.past.HistoryReader;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.MessageSubscriptionFields;
import io.skep.domain.view.WaitReason;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.BpmnElementType;
import io.skep.port.in.query.WaitReasons.Relation;
import io.skep.port.in.query.WaitReasons.Report;
import io.skep.port.in.query.WaitReasons.Wait;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Collects what some elements of an instance waited for at an earlier time. The history does not
/// keep ended timers and signal subscriptions, nor earlier activations of a job.
///
/// @param elementKeys of element instances that were active at that time
/// @param atMs epoch milliseconds
record PastWaits(HistoryReader reader, long instanceKey, List<Long> elementKeys, long atMs) {

  Report report() {
    List<Hit> jobs = openJobs();
    List<Hit> subscriptions = openSubscriptions();
    var waits = new ArrayList<Wait>();
    for (Hit element : elements()) {
      String id = text(ElementInstanceFields.ELEMENT_ID, element);
      List<WaitReason> own =
          jobs.stream()
              .filter(job -> number(JobFields.ELEMENT_INSTANCE_KEY, job) == element.id())
              .map(this::reasonOfJob)
              .toList();
      for (WaitReason reason : own.isEmpty() ? reasonsOfType(element) : own)
        waits.add(new Wait(element.id(), id, id, Relation.OWN, reason, null));
      for (Hit each : subscriptions)
        if (number(MessageSubscriptionFields.ELEMENT_INSTANCE_KEY, each) == element.id())
          waits.add(waitForMessage(element, each));
    }
    return new Report(waits, false);
  }

  private List<Hit> elements() {
    return reader.all(
        Entity.ELEMENT_INSTANCE,
        Condition.all(
            ElementInstanceFields.PROCESS_INSTANCE_KEY.equalTo(instanceKey),
            ElementInstanceFields.ELEMENT_INSTANCE_KEY.in(elementKeys)));
  }

  private List<Hit> openJobs() {
    return reader.all(
        Entity.JOB,
        Condition.all(
            JobFields.PROCESS_INSTANCE_KEY.equalTo(instanceKey),
            JobFields.ELEMENT_INSTANCE_KEY.in(elementKeys),
            JobFields.CREATION_TIME.compare(Operator.LESS_OR_EQUAL, atMs),
            either(
                JobFields.END_TIME.exists(false),
                JobFields.END_TIME.compare(Operator.GREATER_OR_EQUAL, atMs))));
  }

  private List<Hit> openSubscriptions() {
    return reader.all(
        Entity.MESSAGE_SUBSCRIPTION,
        Condition.all(
            MessageSubscriptionFields.PROCESS_INSTANCE_KEY.equalTo(instanceKey),
            MessageSubscriptionFields.ELEMENT_INSTANCE_KEY.in(elementKeys),
            either(
                MessageSubscriptionFields.IS_OPEN.equalTo(true),
                MessageSubscriptionFields.LAST_UPDATED_DATE.compare(
                    Operator.GREATER_OR_EQUAL, atMs))));
  }

  private static Condition either(Condition one, Condition other) {
    return new Condition.Any(List.of(one, other));
  }

  /// If all the failures that the history still has came later, the job is reported without any.
  private WaitReason reasonOfJob(Hit job) {
    String json = text(JobFields.FAILURES, job);
    List<byte[]> kept = json.isEmpty() ? List.of() : JsonArray.items(json.getBytes(UTF_8));
    String type = text(JobFields.TYPE, job);
    for (int later = 0; later < kept.size(); later++) {
      JsonObject failure = JsonObject.parse(kept.get(kept.size() - 1 - later));
      if (Instant.parse(member(failure, "time")).toEpochMilli() <= atMs)
        return WaitReason.pastJob(
            type, number(JobFields.FAILURE_COUNT, job) - later, member(failure, "message"));
    }
    return WaitReason.pastJob(type, 0, "");
  }

  private static String member(JsonObject object, String name) {
    return Json.unquote(object.value(object.indexOf(name)));
  }

  private static List<WaitReason> reasonsOfType(Hit element) {
    BpmnElementType type = ElementInstanceFields.TYPE.of(element);
    if (type == BpmnElementType.USER_TASK) return List.of(WaitReason.USER_TASK);
    return type == BpmnElementType.CALL_ACTIVITY ? List.of(WaitReason.CHILD_INSTANCE) : List.of();
  }

  private static Wait waitForMessage(Hit element, Hit subscription) {
    String id = text(ElementInstanceFields.ELEMENT_ID, element);
    String eventId = text(MessageSubscriptionFields.ELEMENT_ID, subscription);
    boolean isGateway =
        ElementInstanceFields.TYPE.of(element) == BpmnElementType.EVENT_BASED_GATEWAY;
    Relation other = isGateway ? Relation.ALTERNATIVE : Relation.ATTACHED;
    WaitReason reason =
        WaitReason.message(
            text(MessageSubscriptionFields.MESSAGE_NAME, subscription),
            text(MessageSubscriptionFields.CORRELATION_KEY, subscription));
    return new Wait(
        element.id(), id, eventId, eventId.equals(id) ? Relation.OWN : other, reason, null);
  }
}
