package io.skep.adapter.rest.job;

import io.skep.adapter.rest.command.CommandCall;
import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.Tenants;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.job.RetryPolicy;
import io.skep.domain.engine.process.job.type.JobLimit;
import io.skep.domain.engine.process.job.type.JobTypeCommand.LimitJobType;
import io.skep.domain.engine.process.job.type.JobTypeCommand.PauseJobType;
import io.skep.domain.engine.process.job.type.JobTypeCommand.PauseProcess;
import io.skep.domain.engine.process.job.type.JobTypeCommand.SetRetryPolicy;
import io.skep.domain.engine.process.job.type.PausedProcess;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.JobTypeReads;
import jakarta.inject.Inject;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Routes that limit and pause job types and processes. Each names its tenant in the query.
public final class JobTypeRoutes implements RouteTable.Source {
  private static final String TYPE = "/v2/job-types/{jobType}";
  private static final String PROCESS = "/v2/paused-processes/{processDefinitionId}";

  private final CommandGateway commands;
  private final JobTypeReads reads;

  @Inject
  JobTypeRoutes(CommandGateway commands, JobTypeReads reads) {
    this.commands = commands;
    this.reads = reads;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.READ_JOB_METRICS)
        .get(
            "/v2/job-types",
            ReadCall.of(request -> reads.overview(request.tenants()).thenApply(JobTypeJson::of)))
        .requiring(Operation.CONTROL_JOBS)
        .put(TYPE + "/limit", done(request -> limit(request, JobTypeJson.limit(request.body()))))
        .delete(TYPE + "/limit", done(request -> limit(request, null)))
        .put(
            TYPE + "/retry-policy",
            done(request -> retry(request, RetryPolicyJson.read(request.body()))))
        .delete(TYPE + "/retry-policy", done(request -> retry(request, null)))
        .put(TYPE + "/pause", done(request -> pauseType(request, true)))
        .delete(TYPE + "/pause", done(request -> pauseType(request, false)))
        .put(PROCESS, done(request -> pauseProcess(request, true)))
        .delete(PROCESS, done(request -> pauseProcess(request, false)));
  }

  private Handler done(Function<Request, Command> read) {
    return CommandCall.done(commands, read);
  }

  private static Command limit(Request request, @Nullable JobLimit limit) {
    return new LimitJobType(Tenants.inQuery(request), request.parameter("jobType"), limit);
  }

  private static Command retry(Request request, @Nullable RetryPolicy policy) {
    return new SetRetryPolicy(Tenants.inQuery(request), request.parameter("jobType"), policy);
  }

  private static Command pauseType(Request request, boolean isPaused) {
    return new PauseJobType(Tenants.inQuery(request), request.parameter("jobType"), isPaused);
  }

  private static Command pauseProcess(Request request, boolean isPaused) {
    return new PauseProcess(
        new PausedProcess(Tenants.inQuery(request), request.parameter("processDefinitionId")),
        isPaused);
  }
}
