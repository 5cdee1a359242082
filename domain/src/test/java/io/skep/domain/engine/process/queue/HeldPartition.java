package io.skep.domain.engine.process.queue;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Each;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.queue.QueueCommand.HoldProcesses;
import java.util.List;

/// The setup of the tests of holds.
abstract class HeldPartition {
  /// By how many elements a small hold is passed for the causes that wait.
  static final int MARGIN = 100;

  final EngineFixture partition;

  HeldPartition() {
    this(new EngineFixture());
  }

  HeldPartition(EngineFixture partition) {
    this.partition = partition;
  }

  void hold(String processId, int maxElements) {
    var hold = new Hold(new ProcessName(TENANT, processId), maxElements, partition.nowMs());
    partition.process(new HoldProcesses(List.of(hold)));
  }

  void release() {
    partition.process(new HoldProcesses(List.of()));
    settle();
  }

  /// Runs all steps that may run. Each command that the engine asks for has to change something.
  void settle() {
    while (partition.engine().hasBacklog()) {
      long before = partition.digest();
      partition.process(new ContinueFollowUps());
      assertNotEquals(before, partition.digest(), "the engine asks for turns that do nothing");
    }
  }

  long elementsOf(String processId) {
    ProcessLoad load = partition.engine().state().loads().find(new ProcessName(TENANT, processId));
    return load == null ? 0 : load.elements();
  }

  /// Completes jobs until there are none.
  ///
  /// @return their number
  int workOff(String processId, int maxElements) {
    for (int done = 0; ; ) {
      settle();
      List<ActivatedJob> jobs = partition.activateAny("work");
      if (jobs.isEmpty() && !partition.engine().hasBacklog()) return done;
      for (ActivatedJob job : jobs) {
        partition.complete(job, "{}");
        assertTrue(elementsOf(processId) <= maxElements, () -> elementsOf(processId) + " elements");
        done++;
      }
    }
  }

  static ModelBuilder loop(int items) {
    return ModelBuilder.process("loop").start("start").each(Each.times(items)).task("work");
  }

  static ModelBuilder oneTask(String processId) {
    return ModelBuilder.process(processId).start("start").task("work");
  }
}
