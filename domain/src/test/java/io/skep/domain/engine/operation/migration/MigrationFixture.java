package io.skep.domain.engine.operation.migration;

import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import java.util.Arrays;
import java.util.List;

/// One instance, and the definition to which it is migrated.
final class MigrationFixture {
  final EngineFixture partition = new EngineFixture();
  long instance;
  long target;

  static ModelBuilder old() {
    return ModelBuilder.process("old").start("start");
  }

  /// Its elements have other indexes than those of [#old].
  static ModelBuilder next() {
    return ModelBuilder.process("new").start("start").pass("added");
  }

  /// Creates an instance of the process `old`, in which the variable `key` is `k`.
  void begin(ModelBuilder from, ModelBuilder to) {
    partition.deploy(from);
    target = partition.deploy(to).key();
    instance = partition.create("old", "{\"key\":\"k\"}");
  }

  /// The command that migrates the instance to the target.
  ///
  /// @param mappings `source>target`, or an id that stays
  MigrateProcessInstance command(String... mappings) {
    List<Mapping> plan =
        Arrays.stream(mappings)
            .map(text -> new Mapping(text.replaceAll(">.*", ""), text.replaceAll(".*>", "")))
            .toList();
    return new MigrateProcessInstance(instance, target, plan);
  }

  /// Migrates the instance, then restarts the partition from a checkpoint.
  void migrate(String... mappings) {
    Answer answer = partition.process(command(mappings)).answer();
    assertInstanceOf(Answer.Done.class, answer, answer::toString);
    partition.restart();
  }

  void assertRefused(String reason, String... mappings) {
    long before = partition.digest();
    var refusal = assertInstanceOf(Rejection.class, partition.process(command(mappings)).answer());
    assertEquals(Reason.INVALID_STATE, refusal.reason());
    assertTrue(refusal.message().contains(reason), refusal::message);
    assertEquals(before, partition.digest());
  }

  /// The types of the jobs that can be activated, sorted; one for each job.
  List<String> jobs() {
    var state = partition.state();
    return Arrays.stream(state.elements().sortedKeys())
        .flatMap(key -> Arrays.stream(state.elements().get(key).parts(PartKind.JOB)))
        .mapToObj(key -> state.jobs().get(key).type())
        .sorted()
        .toList();
  }

  void completeTask(String id) {
    long task = partition.element(id).part(PartKind.USER_TASK);
    partition.process(new CompleteUserTask(task, json("{}"), ""));
  }

  void resolve() {
    partition.resolve(partition.incident().key());
  }
}
