package io.skep.adapter.rest.search;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.protocol.Poller;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.Workers;
import jakarta.inject.Inject;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Routes that report how workers serve each job type.
public final class WorkerRoutes implements RouteTable.Source {
  private static final int USUAL_MINUTES = 15;
  private static final int MOST_MINUTES = 7 * 24 * 60;

  private final Workers workers;

  @Inject
  WorkerRoutes(Workers workers) {
    this.workers = workers;
  }

  @Override
  public void addTo(RouteTable table) {
    table.requiring(Operation.READ_JOB_METRICS).get("/v2/workers", ReadCall.of(this::overview));
  }

  private CompletionStage<Response> overview(Request request) {
    int minutes = minutes(request.query("minutes"));
    return workers
        .overview(request.tenants(), minutes * 60_000L, request.query("jobType"))
        .thenApply(
            overview -> {
              var out =
                  new JsonWriter()
                      .open()
                      .number("minutes", minutes)
                      .bool("isComplete", overview.isComplete())
                      .openArray("items");
              for (Workers.JobType type : overview.types()) write(type, out);
              return Response.json(out.closeArray().close());
            });
  }

  private static int minutes(@Nullable String said) {
    if (said == null) return USUAL_MINUTES;
    int minutes = said.matches("[0-9]{1,9}") ? Integer.parseInt(said) : 0;
    if (minutes >= 1 && minutes <= MOST_MINUTES) return minutes;
    throw Problem.invalid(
        "Expected minutes to be a whole number from 1 to %d, but it is '%s'"
            .formatted(MOST_MINUTES, said));
  }

  private static void write(Workers.JobType type, JsonWriter out) {
    Workers.Jobs jobs = type.jobs();
    out.open()
        .text("jobType", type.name())
        .text("tenantId", type.tenantId())
        .number("backlog", jobs.backlog())
        .number("leased", jobs.leased())
        .number("active", jobs.active())
        .number("incidents", jobs.incidents())
        .number("created", jobs.created())
        .number("completed", jobs.completed())
        .number("failed", jobs.failed())
        .bool("isAskedFor", type.isAskedFor());
    if (type.oldestMs() == null) out.nothing("oldestCreationTime");
    else out.time("oldestCreationTime", type.oldestMs());
    Workers.Nearest nearest = type.nearest();
    if (nearest == null) out.nothing("nearest");
    else
      out.open("nearest")
          .text("jobType", nearest.name())
          .text("tenantId", nearest.tenantId())
          .text("likeness", nearest.likeness().name())
          .close();
    out.openArray("pollers");
    for (Poller poller : type.pollers())
      out.open()
          .text("worker", poller.worker())
          .text("kind", poller.isStream() ? "STREAM" : "POLL")
          .number("open", poller.open())
          .time("lastSeen", poller.lastSeenMs())
          .close();
    out.closeArray().close();
  }
}
