package io.skep.domain.engine.process.job.quota;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.EngineFixture.Step;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobChanges;
import io.skep.domain.engine.process.job.type.JobLimit;
import io.skep.domain.engine.process.job.type.JobTypeCommand.LimitJobType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Three partitions with a process `order`, whose one task has the type `pay`.
final class LimitedCluster {
  static final String TYPE = "pay";

  final Partitions partitions = new Partitions(3);

  LimitedCluster() {
    this(Engine.LOGIC_VERSION);
  }

  LimitedCluster(int logicVersion) {
    for (int id = 1; id <= partitions.count(); id++) get(id).follow(logicVersion);
    deploy("order");
  }

  long deploy(String processId) {
    return partitions.deploy(ModelBuilder.process(processId).start("start").task(TYPE).end("end"));
  }

  static JobLimit atOnce(int maxActive) {
    return new JobLimit(maxActive, 0, 1_000, "", 0, 0);
  }

  EngineFixture get(int partitionId) {
    return partitions.get(partitionId);
  }

  /// Runs a command on partition 1, and brings all mail.
  Step set(Command command) {
    Step step = get(1).process(command);
    partitions.settle();
    return step;
  }

  void limit(JobLimit limit) {
    set(new LimitJobType(EngineFixture.TENANT, TYPE, limit));
  }

  void create(int partitionId, int count, String variables) {
    for (int i = 0; i < count; i++) get(partitionId).create("order", variables);
  }

  /// Creates an instance whose job has a priority.
  void createWithPriority(int partitionId, int priority, String variables) {
    EngineFixture partition = get(partitionId);
    partition.create("order", variables);
    long jobKey =
        partition.elements(TYPE).stream()
            .mapToLong(task -> task.part(PartKind.JOB))
            .max()
            .orElseThrow();
    partition.process(JobChanges.NONE.withPriority(priority).of(jobKey, ""));
  }

  /// Asks a partition for one job, as a worker does that is notified when mail brings room.
  List<ActivatedJob> takeOne(int partitionId) {
    List<ActivatedJob> jobs = List.of();
    for (int i = 0; i < 3 && jobs.isEmpty(); i++) {
      jobs = get(partitionId).activate(TYPE, 1);
      partitions.settle();
    }
    return jobs;
  }

  /// Asks a partition for jobs until mail brings no more room.
  List<ActivatedJob> take(int partitionId) {
    var jobs = new ArrayList<ActivatedJob>();
    for (int i = 0; i < 3; i++) {
      jobs.addAll(get(partitionId).activate(TYPE, 100));
      partitions.settle();
    }
    return jobs;
  }

  List<ActivatedJob> takeAll() {
    var jobs = new ArrayList<ActivatedJob>();
    for (int id = 1; id <= partitions.count(); id++) jobs.addAll(take(id));
    return jobs;
  }

  void complete(ActivatedJob job) {
    partitions.ofKey(job.key()).complete(job, "{}");
    partitions.settle();
  }

  /// Lets time pass on all partitions, and then brings the mail.
  void pass(long ms) {
    for (int id = 1; id <= partitions.count(); id++) get(id).pass(Duration.ofMillis(ms));
    partitions.settle();
  }
}
