package io.skep.adapter.rest.instance;

import io.skep.adapter.rest.command.CommandCall;
import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.OneCommandHandler;
import io.skep.adapter.rest.http.Request;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.engine.Answer.ChangeTried;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.operation.dryrun.DryRun;
import io.skep.domain.engine.operation.dryrun.Effect;
import io.skep.domain.engine.operation.dryrun.OutdatedJob;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.OutdatedJobs;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// Handles dry runs, which report what a migration or a modification would do.
final class DryRuns {
  private DryRuns() {}

  /// A call that takes the body of the change itself. Its `operationReference` is left aside, as
  /// there are no records to carry it.
  static OneCommandHandler of(
      CommandGateway commands, OutdatedJobs outdatedJobs, Function<Request, Command> change) {
    return (request, client) ->
        of(commands, outdatedJobs, change, request.tenants().masked()).handle(request, client);
  }

  private static Handler of(
      CommandGateway commands,
      OutdatedJobs outdatedJobs,
      Function<Request, Command> change,
      MaskedVariables masked) {
    return CommandCall.later(
        commands,
        request -> new DryRun(change.apply(request).itself()),
        ChangeTried.class,
        tried -> {
          var counts = new LinkedHashMap<OutdatedJob, Long>();
          OutdatedJob.count(tried.effects(), counts);
          return outdatedJobs.withWorkers(counts).thenApply(jobs -> write(tried, jobs, masked));
        });
  }

  private static Response write(
      ChangeTried tried, List<OutdatedJobs.Group> jobs, MaskedVariables masked) {
    JsonWriter out =
        new JsonWriter()
            .open()
            .key("processInstanceKey", tried.processInstanceKey())
            .text("resultingState", tried.fate().name())
            .number("newIncidents", tried.newIncidents())
            .bool("hasMoreSteps", tried.isUnfinished())
            .number("omittedEffects", tried.omittedEffects())
            .openArray("effects");
    for (Effect effect : tried.effects()) write(effect, masked, out);
    return Response.json(MigrationJobs.write(jobs, out.closeArray()).close());
  }

  private static void write(Effect effect, MaskedVariables masked, JsonWriter out) {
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
      case INCIDENT ->
          out.text("errorType", effect.name()).text("errorMessage", messageOf(effect, masked));
      case USER_TASK, CONDITIONAL_SUBSCRIPTION, COMPENSATION_SUBSCRIPTION -> {}
    }
    out.close();
  }

  /// An effect does not say which variables its message quotes.
  private static String messageOf(Effect incident, MaskedVariables masked) {
    boolean mayQuote =
        Stream.of(IncidentType.values())
            .anyMatch(type -> type.mayQuoteVariables() && type.name().equals(incident.name()));
    return mayQuote && !masked.isEmpty() ? MaskedVariables.MASKED_MESSAGE : incident.detail();
  }
}
