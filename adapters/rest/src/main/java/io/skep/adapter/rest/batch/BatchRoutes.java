package io.skep.adapter.rest.batch;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.instance.MigrationJobs;
import io.skep.adapter.rest.instance.NoteRoutes;
import io.skep.adapter.rest.instance.TimerRoutes;
import io.skep.adapter.rest.job.JobRoutes;
import io.skep.adapter.rest.search.ChangeFilter;
import io.skep.adapter.rest.search.ChangeFilterReader;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.adapter.rest.search.SearchProblems;
import io.skep.adapter.rest.search.SearchReader;
import io.skep.adapter.rest.search.ValueReader;
import io.skep.domain.engine.operation.batch.BatchStatus;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.operation.modification.Ancestry;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.Move;
import io.skep.domain.engine.process.job.JobChanges;
import io.skep.domain.view.Entity;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.Batches;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.BatchSelection;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Routes for batch operations, which act in the background on all process instances, jobs or
/// timers that a filter finds.
public final class BatchRoutes implements RouteTable.Source {
  private static final String CURRENT_INPUTS = "withCurrentInputs";

  private final BatchSelection selection;
  private final Batches batches;
  private final BatchStart start;
  private final BatchDryRunCall dryRun;

  @Inject
  public BatchRoutes(
      BatchSelection selection, Batches batches, BatchStart start, BatchDryRunCall dryRun) {
    this.selection = selection;
    this.batches = batches;
    this.start = start;
    this.dryRun = dryRun;
  }

  @Override
  public void addTo(RouteTable table) {
    String many = "/v2/process-instances/";
    String one = "/v2/batch-operations/{key}/";
    add(table, Operation.BATCH_CANCEL_INSTANCES, many + "cancellation", this::cancel);
    add(table, Operation.BATCH_MODIFY_INSTANCES, "/v2/timers/rescheduling", this::rescheduleTimers);
    add(table, Operation.BATCH_MODIFY_INSTANCES, "/v2/timers/trigger", this::triggerTimers);
    add(
        table,
        Operation.BATCH_SUSPEND_INSTANCES,
        many + "suspension",
        many(BatchType.SUSPEND_PROCESS_INSTANCE));
    add(
        table,
        Operation.BATCH_SUSPEND_INSTANCES,
        many + "resumption",
        many(BatchType.RESUME_PROCESS_INSTANCE));
    add(
        table,
        Operation.BATCH_DELETE_INSTANCES,
        many + "deletion",
        many(BatchType.DELETE_PROCESS_INSTANCE));
    add(table, Operation.BATCH_UPDATE_JOBS, "/v2/jobs/batch-update", this::updateJobs);
    table
        .requiring(Operation.BATCH_RESOLVE_INCIDENTS)
        .post(many + "incident-resolution", ReadCall.of(this::resolve))
        .post(many + "incident-resolution/dry-run", ReadCall.of(this::tryResolution))
        .requiring(Operation.REPAIR_INSTANCE)
        .post(many + "{key}/incident-resolution", ReadCall.of(this::resolveOfOne))
        .requiring(Operation.BATCH_MIGRATE_INSTANCES)
        .post(many + "migration", ReadCall.of(request -> migrate(request, start::run)))
        .post(
            many + "migration/dry-run",
            ReadCall.of(request -> migrate(request, dryRun::run, BatchDryRunCall.SIMULATE)))
        .requiring(Operation.BATCH_MODIFY_INSTANCES)
        .post(many + "modification", ReadCall.of(request -> modify(request, start::run)))
        .post(
            many + "modification/dry-run",
            ReadCall.of(request -> modify(request, dryRun::run, BatchDryRunCall.SIMULATE)))
        .requiring(Operation.UPDATE_BATCH)
        .post(one + "cancellation", ReadCall.of(request -> change(request, BatchStatus.CANCELED)))
        .post(one + "suspension", ReadCall.of(request -> change(request, BatchStatus.SUSPENDED)))
        .post(one + "resumption", ReadCall.of(request -> change(request, BatchStatus.ACTIVE)));
  }

  /// Adds a batch operation, and the dry run that lists what it selects.
  private void add(RouteTable table, Operation operation, String path, Call call) {
    table
        .requiring(operation)
        .post(path, ReadCall.of(request -> call.read(request, start::run)))
        .post(path + "/dry-run", ReadCall.of(request -> call.read(request, start::preview)));
  }

  private CompletionStage<Response> change(Request request, BatchStatus status) {
    return batches
        .change(request.key("key"), status, request.tenants().tenantIds(), request.caller())
        .thenApply(_ -> Response.done());
  }

  // ---- what is done

  /// For work that needs no more than its type.
  private Call many(BatchType type) {
    return (request, run) -> run.of(request, BatchWork.of(type), filter(request));
  }

  /// Reads a request, and passes it on.
  private interface Call {
    CompletionStage<Response> read(Request request, Run run);
  }

  /// Begins a batch, or tries it.
  private interface Run {
    CompletionStage<Response> of(Request request, BatchWork work, ChangeFilter filter);
  }

  private CompletionStage<Response> migrate(Request request, Run run, String... options) {
    ChangeFilter filter = filter(request, with("migrationPlan", options));
    JsonNode plan = needed(ReadCall.body(request), "migrationPlan");
    String target = needed(plan, "targetProcessDefinitionKey").asText();
    var mappings = new ArrayList<Mapping>();
    for (JsonNode each : needed(plan, "mappingInstructions"))
      mappings.add(new Mapping(text(each, "sourceElementId"), text(each, "targetElementId")));
    long targetKey;
    try {
      targetKey = Long.parseLong(target);
    } catch (NumberFormatException e) {
      throw SearchProblems.property(
          "migrationPlan.targetProcessDefinitionKey", "a key, which is a whole number", target);
    }
    List<String> recreated = MigrationJobs.recreatedTypes(request.body().child("migrationPlan"));
    return run.of(request, BatchWork.migrating(targetKey, mappings, recreated), filter);
  }

  private CompletionStage<Response> modify(Request request, Run run, String... options) {
    ChangeFilter filter = filter(request, with("moveInstructions", options));
    var moves = new ArrayList<Move>();
    for (JsonNode each : needed(ReadCall.body(request), "moveInstructions")) {
      String source = text(each, "sourceElementId");
      String target = text(each, "targetElementId");
      moves.add(new Move(source, -1, target, Ancestry.INFERRED, -1, List.of()));
    }
    return run.of(
        request, new BatchWork(BatchType.MODIFY_PROCESS_INSTANCE, 0, List.of(), moves), filter);
  }

  private CompletionStage<Response> updateJobs(Request request, Run run) {
    ChangeFilter filter = ChangeFilterReader.read(Entity.JOB, request, "changeset");
    SearchReader.checkNames(
        needed(ReadCall.body(request), "changeset"),
        Set.of("retries", "timeout", "priority"),
        "changeset.");
    JobChanges changes = JobRoutes.changes(request.body());
    if (changes.hasRetries() && changes.retries() < 1) {
      throw Problem.invalid(
          "Expected changeset.retries to be 1 or more, but it is %d".formatted(changes.retries()));
    }
    return run.of(request, BatchWork.updating(changes), filter);
  }

  private CompletionStage<Response> rescheduleTimers(Request request, Run run) {
    ChangeFilter filter = ChangeFilterReader.read(Entity.TIMER, request, "dueDate", "shiftBy");
    return run.of(request, BatchWork.rescheduling(TimerRoutes.change(request.body())), filter);
  }

  private CompletionStage<Response> triggerTimers(Request request, Run run) {
    ChangeFilter filter = ChangeFilterReader.read(Entity.TIMER, request);
    return run.of(request, BatchWork.of(BatchType.TRIGGER_TIMER), filter);
  }

  private CompletionStage<Response> cancel(Request request, Run run) {
    ChangeFilter filter = filter(request, NoteRoutes.REASON);
    return run.of(request, BatchWork.canceling(NoteRoutes.reason(request.body())), filter);
  }

  private CompletionStage<Response> resolve(Request request) {
    ChangeFilter filter = filter(request, CURRENT_INPUTS, ConfirmedIncidents.EXPECTED);
    BatchWork work = resolving(request);
    return start
        .incidents(request, work.type(), filter)
        .thenCompose(items -> start.begin(request, work, items));
  }

  private CompletionStage<Response> tryResolution(Request request) {
    ChangeFilter filter = filter(request, CURRENT_INPUTS, ConfirmedIncidents.EXPECTED);
    return start.previewIncidents(request, resolving(request).type(), filter);
  }

  private static BatchWork resolving(Request request) {
    return BatchWork.resolving(request.body().bool(CURRENT_INPUTS, false));
  }

  private CompletionStage<Response> resolveOfOne(Request request) {
    BatchStart.refuseAllButReference(request, CURRENT_INPUTS);
    BatchWork work = resolving(request);
    return selection
        .incidentsOf(request.tenants(), request.key("key"))
        .thenCompose(items -> start.begin(request, work, items));
  }

  // ---- the request

  private ChangeFilter filter(Request request, String... others) {
    return ChangeFilterReader.read(Entity.PROCESS_INSTANCE, request, others);
  }

  private static String[] with(String name, String[] others) {
    return Stream.concat(Stream.of(name), Stream.of(others)).toArray(String[]::new);
  }

  private static JsonNode needed(@Nullable JsonNode object, String name) {
    JsonNode value = requireNonNull(object).path(name);
    if (value.isMissingNode() || value.isNull())
      throw Problem.invalid("No %s provided".formatted(name));
    return value;
  }

  private static String text(JsonNode object, String name) {
    return ValueReader.text(needed(object, name), "a string", name);
  }
}
