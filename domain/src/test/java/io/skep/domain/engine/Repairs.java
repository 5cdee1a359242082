package io.skep.domain.engine;

import io.skep.domain.engine.operation.modification.Ancestry;
import io.skep.domain.engine.operation.modification.ModificationCommand.Activation;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.Move;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.job.JobKind;
import java.util.Arrays;
import java.util.List;

/// Modifies the instances of a partition, by the ids of elements that are active once.
public record Repairs(EngineFixture partition) {

  /// Moves a token without saying in which scope its target is to run.
  public Answer move(String sourceId, String targetId) {
    return move(sourceId, targetId, Ancestry.GIVEN);
  }

  public Answer move(String sourceId, String targetId, Ancestry ancestry) {
    long instance = partition.elements(sourceId).getFirst().processInstanceKey();
    var move = new Move(sourceId, 0, targetId, ancestry, -1, List.of());
    return partition
        .process(
            new ModifyProcessInstance(instance, List.of(), List.of(), List.of(), List.of(move)))
        .answer();
  }

  public Answer terminate(String id) {
    return terminate(partition.element(id).key());
  }

  public Answer terminate(long key) {
    long instance = partition.state().elements().get(key).processInstanceKey();
    return partition.process(new ModifyProcessInstance(instance, List.of(), List.of(key))).answer();
  }

  /// Activates an element.
  ///
  /// @param ancestorKey -1 for none
  /// @param terminated keys of element instances that the same request terminates
  public Answer activate(long instance, String id, long ancestorKey, Long... terminated) {
    var activation = new Activation(id, ancestorKey, List.of());
    return partition
        .process(new ModifyProcessInstance(instance, List.of(activation), List.of(terminated)))
        .answer();
  }

  /// The types of all open jobs, in the order of their elements.
  public List<String> jobs() {
    var state = partition.state();
    return Arrays.stream(state.elements().sortedKeys())
        .flatMap(key -> Arrays.stream(state.elements().get(key).parts(PartKind.JOB)))
        .mapToObj(key -> state.jobs().get(key).type())
        .toList();
  }

  /// Draws a user task whose termination waits for a job of the type `tell`.
  public static ModelBuilder slowTask(ModelBuilder model, String id) {
    return model
        .userTask(id, new Assignment(null, null, null, null, null, null, null))
        .heardBy(JobKind.CANCELING_LISTENER, "tell");
  }
}
