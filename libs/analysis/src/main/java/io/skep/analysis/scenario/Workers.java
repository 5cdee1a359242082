package io.skep.analysis.scenario;

import io.skep.analysis.sandbox.Sandbox;
import io.skep.analysis.scenario.Scenario.Environment;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The workers and mocked processes of a scenario, which respond to jobs as soon as they exist.
final class Workers {
  private final Sandbox sandbox;
  private final Environment environment;
  private final Consumer<Command> commands;

  /// How many responses of each list are used.
  private final Map<String, Integer> turns = new HashMap<>();

  /// The jobs that got a [Response.Wait].
  private final Set<Long> ignored = new HashSet<>();

  /// The names of all jobs and user tasks that the workers have seen.
  private final Set<String> offered = new HashSet<>();

  /// @param commands runs a command
  Workers(Sandbox sandbox, Environment environment, Consumer<Command> commands) {
    this.sandbox = sandbox;
    this.environment = environment;
    this.commands = commands;
  }

  /// Responds to jobs until no worker has one.
  ///
  /// @param reserved the names of the jobs that later steps handle
  void run(Set<String> reserved) {
    boolean hasWorked = !environment.workers().isEmpty() || !environment.processes().isEmpty();
    while (hasWorked) {
      hasWorked = false;
      for (Waiting work : Waiting.work(sandbox)) {
        offered.addAll(work.names());
        boolean isReserved = !Collections.disjoint(work.names(), reserved);
        if (isReserved || ignored.contains(work.key()) || !exists(work.key())) continue;
        Response response = nextResponse(work);
        if (response == null) continue;
        respond(work, response);
        hasWorked = true;
      }
    }
  }

  Set<String> offeredNames() {
    return offered;
  }

  /// An earlier response may have interrupted its element.
  private boolean exists(long key) {
    if (sandbox.state().jobs().get(key) != null) return true;
    var task = sandbox.state().userTasks().get(key);
    return task != null && task.waiting() == null;
  }

  private @Nullable Response nextResponse(Waiting work) {
    Job job = sandbox.state().jobs().get(work.key());
    if (job != null && Mocks.isMock(job.place()))
      return next("process ", work.names().getLast(), environment.processes());
    for (String name : work.names())
      if (environment.workers().containsKey(name)) return next("", name, environment.workers());
    boolean isUserTask = job == null || job.type().equals(UserJobTask.JOB_TYPE);
    return isUserTask ? null : next("", Environment.ANY_JOB, environment.workers());
  }

  private @Nullable Response next(String kind, String name, Map<String, List<Response>> all) {
    List<Response> responses = all.get(name);
    if (responses == null) return null;
    return responses.get(Math.min(turns.merge(kind + name, 1, Integer::sum), responses.size()) - 1);
  }

  void respond(Waiting work, Response response) {
    long key = work.key();
    Job job = sandbox.state().jobs().get(key);
    switch (response) {
      case Response.Wait _ -> ignored.add(key);
      case Response.Complete complete when job == null ->
          commands.accept(new CompleteUserTask(key, complete.variables(), ""));
      case Response.Complete(var variables, var result) ->
          commands.accept(new CompleteJob(key, variables, result));
      case Response.Fail(String message, Integer retries, long backoffMs, var variables) -> {
        int left = retries == null ? requireJob(job, work).retries() - 1 : retries;
        commands.accept(
            new FailJob(requireJob(job, work).key(), left, backoffMs, message, variables));
      }
      case Response.Throw(String code, String message, var variables) ->
          commands.accept(new ThrowError(requireJob(job, work).key(), code, message, variables));
    }
  }

  private static Job requireJob(@Nullable Job job, Waiting work) {
    if (job != null) return job;
    throw new StepFailure(
        "Expected '%s' to have a job, but it is a user task, which can only be completed"
            .formatted(work.name()));
  }
}
