package io.skep.adapter.rest.job;

import io.skep.adapter.rest.http.Problems;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.YieldJobs;
import io.skep.http.Client;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.JobActivation;
import io.skep.port.out.Reply;
import io.skep.port.out.Reply.Answered;
import io.skep.port.out.Reply.Refused;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/// A worker's request for jobs. It waits without a thread, and gets all it gets in one answer. Jobs
/// that do not reach the worker are given back.
final class JobsCall implements JobActivation.Receiver {
  private final ActivateJobs command;
  private final CommandGateway commands;
  private final Client client;
  private final int maxBytes;
  private final JsonWriter body = new JsonWriter().open().openArray("jobs");

  /// What is in the answer, by partition.
  private final List<List<ActivatedJob>> taken = new ArrayList<>();

  private boolean over;

  /// @param maxBytes how large the answer may get; client libraries take no more
  JobsCall(ActivateJobs command, CommandGateway commands, Client client, int maxBytes) {
    this.command = command;
    this.commands = commands;
    this.client = client;
    this.maxBytes = maxBytes;
  }

  /// @param guard puts itself before this receiver
  void start(
      JobActivation activation,
      long requestTimeoutMs,
      UnaryOperator<JobActivation.Receiver> guard) {
    var request = activation.activate(command, requestTimeoutMs, guard.apply(this));
    client.onGone(
        () -> {
          request.cancel();
          giveBackAll();
        });
    client.onStop(
        () -> {
          request.cancel();
          onDone();
        });
  }

  @Override
  public synchronized boolean onJobs(List<ActivatedJob> jobs) {
    if (over) return false;
    int fitting = 0;
    for (ActivatedJob job : jobs) {
      byte[] text = JobJson.of(job);
      // An oversized job is sent alone, so that a worker configured for larger responses gets it.
      boolean isFirst = taken.isEmpty() && fitting == 0;
      if (!isFirst && body.length() + text.length + 3 > maxBytes) break;
      body.jsonItem(text);
      fitting++;
    }
    if (fitting == 0) return false;
    taken.add(List.copyOf(jobs.subList(0, fitting)));
    if (fitting < jobs.size()) giveBack(jobs.subList(fitting, jobs.size()));
    return true;
  }

  @Override
  public void onDone() {
    if (!end()) return;
    client.answer(Response.json(body.closeArray().close()));
  }

  @Override
  public void onFailure(Reply reply) {
    if (!end()) return;
    client.fail(
        switch (reply) {
          case Answered(Rejection rejection) -> Problems.of(rejection, command);
          case Answered(var answer) ->
              new IllegalStateException("Expected jobs or a rejection, but got " + answer);
          case Refused refused -> Problems.of(refused);
        });
  }

  private synchronized boolean end() {
    if (over) return false;
    over = true;
    return true;
  }

  /// The worker has gone without the answer.
  private void giveBackAll() {
    List<List<ActivatedJob>> lost;
    synchronized (this) {
      over = true;
      lost = List.copyOf(taken);
    }
    lost.forEach(this::giveBack);
  }

  /// @param jobs of one partition
  private void giveBack(List<ActivatedJob> jobs) {
    // If it fails they are free again when their time is over.
    commands.send(YieldJobs.of(jobs), 0, _ -> {});
  }
}
