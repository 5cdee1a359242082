package io.skep.adapter.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.operation.modification.ModificationCommand.Activation;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.Move;
import io.skep.domain.engine.operation.modification.ModificationCommand.ScopeVariables;
import io.skep.domain.json.JsonArray;
import java.util.List;

/// Writes the instructions for creating, modifying and migrating process instances, with the field
/// names of the record protocol.
final class InstructionRecordMapper {
  private InstructionRecordMapper() {}

  /// @param firstIds the elements at which the instance starts
  /// @param lastIds the elements after which it is terminated
  static void creation(List<String> firstIds, List<String> lastIds, JsonLine to) {
    to.json("startInstructions", JsonLine.list(firstIds, (id, line) -> line.text("elementId", id)));
    to.json(
        "runtimeInstructions",
        JsonLine.list(
            lastIds,
            (id, line) ->
                line.text("type", "TERMINATE_PROCESS_INSTANCE").text("afterElementId", id)));
  }

  static void migration(MigrateProcessInstance command, JsonLine to) {
    String mappings =
        JsonLine.list(
            command.mappings(),
            (mapping, line) ->
                line.text("sourceElementId", mapping.sourceId())
                    .text("targetElementId", mapping.targetId()));
    to.number("processInstanceKey", command.processInstanceKey())
        .number("targetProcessDefinitionKey", command.targetDefinitionKey())
        .json("mappingInstructions", mappings);
    if (command.recreatesJobs())
      to.json(
          "recreateJobTypes", new String(JsonArray.ofTexts(command.recreatedJobTypes()), UTF_8));
  }

  /// Moves and terminations by element ID extend the protocol. The event contains their result.
  static void modification(ModifyProcessInstance command, JsonLine to) {
    String terminations =
        JsonLine.list(
            command.terminations(), (key, line) -> line.number("elementInstanceKey", key));
    to.number("processInstanceKey", command.processInstanceKey())
        .json(
            "activateInstructions",
            JsonLine.list(command.activations(), InstructionRecordMapper::activation))
        .json("terminateInstructions", terminations)
        .texts("terminatedElementIds", command.terminatedElementIds())
        .json("moveInstructions", JsonLine.list(command.moves(), InstructionRecordMapper::move));
  }

  private static void activation(Activation activation, JsonLine to) {
    to.text("elementId", activation.elementId())
        .number("ancestorScopeKey", orNone(activation.ancestorKey()))
        .json("variableInstructions", variables(activation.variables()))
        .json("ancestorScopeKeys", "[]");
  }

  private static void move(Move move, JsonLine to) {
    to.text("sourceElementId", move.sourceId())
        .number("sourceElementInstanceKey", orNone(move.sourceKey()))
        .text("targetElementId", move.targetId())
        .text("ancestry", move.ancestry().name())
        .number("ancestorScopeKey", orNone(move.ancestorKey()))
        .json("variableInstructions", variables(move.variables()));
  }

  private static String variables(List<ScopeVariables> scopes) {
    return JsonLine.list(
        scopes,
        (scope, line) ->
            line.text("elementId", scope.scopeId()).json("variables", scope.variables()));
  }

  private static long orNone(long key) {
    return key > 0 ? key : -1;
  }
}
