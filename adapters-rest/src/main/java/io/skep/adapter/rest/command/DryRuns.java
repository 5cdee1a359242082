package io.skep.adapter.rest.command;

import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.Request;
import io.skep.domain.engine.Answer.ChangeTried;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.operation.dryrun.DryRun;
import io.skep.domain.engine.operation.dryrun.Effect;
import io.skep.domain.engine.operation.dryrun.OutdatedJob;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.OutdatedJobs;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;

/// Handles dry runs, which report what a migration or a modification would do.
final class DryRuns {
  private DryRuns() {}

  /// A call that takes the body of the change itself. Its `operationReference` is left aside, as
  /// there are no records to carry it.
  static Handler of(
      CommandGateway commands, OutdatedJobs outdatedJobs, Function<Request, Command> change) {
    return CommandCall.later(
        commands,
        request -> new DryRun(change.apply(request).itself()),
        ChangeTried.class,
        tried -> {
          var counts = new LinkedHashMap<OutdatedJob, Long>();
          OutdatedJob.count(tried.effects(), counts);
          return outdatedJobs.withWorkers(counts).thenApply(jobs -> write(tried, jobs));
        });
  }

  private static Response write(ChangeTried tried, List<OutdatedJobs.Group> jobs) {
    JsonWriter out =
        new JsonWriter()
            .open()
            .key("processInstanceKey", tried.processInstanceKey())
            .text("resultingState", tried.fate().name())
            .number("newIncidents", tried.newIncidents())
            .bool("hasMoreSteps", tried.isUnfinished())
            .number("omittedEffects", tried.omittedEffects())
            .openArray("effects");
    for (Effect effect : tried.effects()) write(effect, out);
    return Response.json(MigrationJobs.write(jobs, out.closeArray()).close());
  }

  private static void write(Effect effect, JsonWriter out) {
    out.open()
        .text("subject", effect.subject().name())
        .text("action", effect.action().name())
        .keyOrNull("key", effect.key())
        .keyOrNull("processInstanceKey", effect.processInstanceKey())
        .textOrNull("elementId", effect.elementId());
    switch (effect.subject()) {
      case ELEMENT ->
          out.text("elementType", effect.name())
              .textOrNull("sourceElementId", effect.sourceElementId());
      case JOB -> out.text("jobType", effect.name());
      case TIMER -> out.time("dueDate", effect.dueAtMs());
      case MESSAGE_SUBSCRIPTION ->
          out.text("name", effect.name()).text("correlationKey", effect.detail());
      case SIGNAL, SIGNAL_SUBSCRIPTION, VARIABLE -> out.text("name", effect.name());
      case INCIDENT -> out.text("errorType", effect.name()).text("errorMessage", effect.detail());
      case USER_TASK, CONDITIONAL_SUBSCRIPTION, COMPENSATION_SUBSCRIPTION -> {}
    }
    out.close();
  }
}
