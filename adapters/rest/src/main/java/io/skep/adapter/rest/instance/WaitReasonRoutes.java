package io.skep.adapter.rest.instance;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.ItemWriter;
import io.skep.adapter.rest.search.PageWriter;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.view.Entity;
import io.skep.domain.view.WaitReason;
import io.skep.http.IsoTime;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.policy.access.Gate;
import io.skep.port.in.Access;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.WaitReasons;
import jakarta.inject.Inject;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// The route that reports why a process instance waits.
public final class WaitReasonRoutes implements RouteTable.Source {
  private final WaitReasons reasons;
  private final Gate gate;

  @Inject
  WaitReasonRoutes(WaitReasons reasons, Access access) {
    this.reasons = reasons;
    gate = new Gate(access);
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.READ_INSTANCE)
        .get("/v2/process-instances/{key}/wait-reasons", ReadCall.of(this::read));
  }

  private CompletionStage<Response> read(Request request) {
    return report(request)
        .thenApply(
            report -> {
              var out = new JsonWriter().open().openArray("items");
              for (WaitReasons.Wait wait : report.waits()) write(wait, out);
              return Response.json(
                  out.closeArray().bool("isTruncated", report.isTruncated()).close());
            });
  }

  private CompletionStage<WaitReasons.Report> report(Request request) {
    List<Long> elements = keys(request.query("elementInstanceKeys"));
    String at = request.query("at");
    if (at == null) {
      boolean withJobControls = gate.admit(request.caller(), Operation.READ_JOB_METRICS) != null;
      return reasons.of(request.tenants(), request.key("key"), elements, withJobControls);
    }
    if (elements.isEmpty())
      throw Problem.invalid("Expected elementInstanceKeys together with at, but there are none");
    return reasons.at(request.tenants(), request.key("key"), elements, timeOf(at));
  }

  private static long timeOf(String at) {
    try {
      return IsoTime.parse(at);
    } catch (DateTimeException _) {
      throw Problem.invalid(
          "Expected at to be a date and time such as 2026-01-01T09:00:00Z, but got '%s'"
              .formatted(at));
    }
  }

  private static List<Long> keys(@Nullable String list) {
    var keys = new ArrayList<Long>();
    if (list == null) return keys;
    for (String key : list.split(",", -1)) {
      try {
        keys.add(Long.parseLong(key));
      } catch (NumberFormatException _) {
        throw Problem.invalid(
            "Expected elementInstanceKeys to be keys separated by commas, but got '%s'"
                .formatted(key));
      }
    }
    if (keys.size() > WaitReasons.MAX_ELEMENTS)
      throw Problem.invalid(
          "Expected at most %d elementInstanceKeys, but got %d"
              .formatted(WaitReasons.MAX_ELEMENTS, keys.size()));
    return keys;
  }

  private static void write(WaitReasons.Wait wait, JsonWriter out) {
    WaitReason reason = wait.reason();
    out.open()
        .key("elementInstanceKey", wait.elementInstanceKey())
        .text("elementId", wait.elementId())
        .text("eventId", wait.eventId())
        .text("relation", wait.relation().name())
        .text("code", reason.code().name())
        .text("text", reason.text())
        .texts("details", reason.details())
        .textOrNull("time", reason.time());
    WaitReasons.Subject subject = wait.subject();
    if (subject != null)
      out.json(
          propertyOf(subject.entity()),
          PageWriter.item(ItemWriter.of(subject.entity(), false), subject.item()));
    out.close();
  }

  private static String propertyOf(Entity subject) {
    return switch (subject) {
      case JOB -> "job";
      case USER_TASK -> "userTask";
      case TIMER -> "timer";
      case MESSAGE_SUBSCRIPTION -> "messageSubscription";
      case PROCESS_INSTANCE -> "childInstance";
      default ->
          throw new IllegalArgumentException(
              "Expected the subject of a wait reason, but got " + subject);
    };
  }
}
