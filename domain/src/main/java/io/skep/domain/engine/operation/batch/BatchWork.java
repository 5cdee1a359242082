package io.skep.domain.engine.operation.batch;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.Move;
import io.skep.domain.engine.process.job.JobChanges;
import io.skep.domain.engine.process.timer.TimerChange;
import io.skep.domain.engine.process.variable.VariableFilter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The operation that a batch applies to all its items, with its parameters. Its components follow
/// the compatibility rule of [io.skep.domain.encoding.RecordForm].
///
/// @param targetDefinitionKey for migrations, else 0
/// @param mappings for migrations
/// @param moves for modifications
/// @param operationReference goes into the records of all items; 0 if the client gave none
/// @param jobChanges for job updates, else `null`
/// @param timerChange for rescheduling timers, else `null`
/// @param isErasure whether the batch is part of an erasure, and so cannot be canceled
/// @param withCurrentInputs whether resolving an incident evaluates the input mappings again
/// @param variableUpdate for variable updates, else `null`
/// @param reason for cancellations, else empty
/// @param recreatedJobTypes for migrations; see [MigrateProcessInstance]
/// @param description for people, without values, because an erasure does not remove it; may be
///   empty
public record BatchWork(
    BatchType type,
    long targetDefinitionKey,
    List<Mapping> mappings,
    List<Move> moves,
    long operationReference,
    @Nullable JobChanges jobChanges,
    @Nullable TimerChange timerChange,
    boolean isErasure,
    boolean withCurrentInputs,
    @Nullable VariableUpdate variableUpdate,
    String reason,
    List<String> recreatedJobTypes,
    String description) {

  /// A deletion that is a part of an erasure.
  public static BatchWork erasing(BatchType type) {
    return new BatchWork(
        type, 0, List.of(), List.of(), 0, null, null, true, false, null, "", List.of(), "");
  }

  /// A resolution of incidents.
  public static BatchWork resolving(boolean withCurrentInputs) {
    return new BatchWork(
        BatchType.RESOLVE_INCIDENT,
        0,
        List.of(),
        List.of(),
        0,
        null,
        null,
        false,
        withCurrentInputs,
        null,
        "",
        List.of(),
        "");
  }

  /// An update of a variable for incidents.
  public static BatchWork setting(VariableUpdate update) {
    return new BatchWork(
        BatchType.UPDATE_VARIABLE,
        0,
        List.of(),
        List.of(),
        0,
        null,
        null,
        false,
        false,
        update,
        "",
        List.of(),
        "");
  }

  /// A cancellation of instances.
  ///
  /// @param reason becomes a note of each instance; empty for none
  public static BatchWork canceling(String reason) {
    return new BatchWork(
        BatchType.CANCEL_PROCESS_INSTANCE,
        0,
        List.of(),
        List.of(),
        0,
        null,
        null,
        false,
        false,
        null,
        reason,
        List.of(),
        "");
  }

  /// A migration of instances.
  public static BatchWork migrating(
      long targetDefinitionKey, List<Mapping> mappings, List<String> recreatedJobTypes) {
    return new BatchWork(
        BatchType.MIGRATE_PROCESS_INSTANCE,
        targetDefinitionKey,
        mappings,
        List.of(),
        0,
        null,
        null,
        false,
        false,
        null,
        "",
        recreatedJobTypes,
        "");
  }

  /// An update of jobs.
  public static BatchWork updating(JobChanges changes) {
    return new BatchWork(
        BatchType.UPDATE_JOB,
        0,
        List.of(),
        List.of(),
        0,
        changes,
        null,
        false,
        false,
        null,
        "",
        List.of(),
        "");
  }

  /// New dates for timers.
  public static BatchWork rescheduling(TimerChange change) {
    return new BatchWork(
        BatchType.RESCHEDULE_TIMER,
        0,
        List.of(),
        List.of(),
        0,
        null,
        change,
        false,
        false,
        null,
        "",
        List.of(),
        "");
  }

  /// Work without a reference.
  public BatchWork(
      BatchType type, long targetDefinitionKey, List<Mapping> mappings, List<Move> moves) {
    this(
        type,
        targetDefinitionKey,
        mappings,
        moves,
        0,
        null,
        null,
        false,
        false,
        null,
        "",
        List.of(),
        "");
  }

  /// Work that needs no more than its type.
  public static BatchWork of(BatchType type) {
    return new BatchWork(type, 0, List.of(), List.of());
  }

  /// The same work under another reference, 0 for none.
  public BatchWork referenced(long reference) {
    return labeled(reference, description);
  }

  /// The same work with another description, empty for none.
  public BatchWork described(String text) {
    return labeled(operationReference, text);
  }

  private BatchWork labeled(long reference, String description) {
    return new BatchWork(
        type,
        targetDefinitionKey,
        mappings,
        moves,
        reference,
        jobChanges,
        timerChange,
        isErasure,
        withCurrentInputs,
        variableUpdate,
        reason,
        recreatedJobTypes,
        description);
  }

  BatchWork filtered(VariableFilter filter) {
    List<Move> kept = moves.stream().map(move -> move.filtered(filter)).toList();
    return new BatchWork(
        type,
        targetDefinitionKey,
        mappings,
        kept,
        operationReference,
        jobChanges,
        timerChange,
        isErasure,
        withCurrentInputs,
        variableUpdate,
        reason,
        recreatedJobTypes,
        description);
  }

  /// Returns the migration or modification command for one instance.
  ///
  /// @throws IllegalStateException if the work is of another type
  public Command changeOf(long processInstanceKey) {
    return switch (type) {
      case MIGRATE_PROCESS_INSTANCE ->
          new MigrateProcessInstance(
              processInstanceKey, targetDefinitionKey, mappings, recreatedJobTypes);
      case MODIFY_PROCESS_INSTANCE ->
          new ModifyProcessInstance(processInstanceKey, List.of(), List.of(), List.of(), moves);
      default ->
          throw new IllegalStateException(
              "Expected a migration or a modification, but it is " + type);
    };
  }
}
