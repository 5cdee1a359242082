package io.skep.adapter.grpc;

import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ModifyProcessInstanceRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ModifyProcessInstanceRequest.ActivateInstruction;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ModifyProcessInstanceRequest.MoveInstruction;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ModifyProcessInstanceRequest.TerminateInstruction;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ModifyProcessInstanceRequest.VariableInstruction;
import io.skep.domain.engine.operation.modification.Ancestry;
import io.skep.domain.engine.operation.modification.ModificationCommand.Activation;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.Move;
import io.skep.domain.engine.operation.modification.ModificationCommand.ScopeVariables;
import java.util.List;
import java.util.stream.Stream;

/// Reads requests that modify a process instance.
final class ModificationRequests {
  private ModificationRequests() {}

  static ModifyProcessInstance modify(ModifyProcessInstanceRequest request) {
    Requests.checkTogether(
        Stream.concat(
                request.getActivateInstructionsList().stream()
                    .flatMap(each -> each.getVariableInstructionsList().stream()),
                request.getMoveInstructionsList().stream()
                    .flatMap(each -> each.getVariableInstructionsList().stream()))
            .map(VariableInstruction::getVariablesBytes));
    // An instruction that names an element by its ID has no element instance key.
    return new ModifyProcessInstance(
        request.getProcessInstanceKey(),
        request.getActivateInstructionsList().stream().map(each -> activation(each)).toList(),
        request.getTerminateInstructionsList().stream()
            .filter(each -> each.getElementId().isEmpty())
            .map(TerminateInstruction::getElementInstanceKey)
            .toList(),
        request.getTerminateInstructionsList().stream()
            .map(TerminateInstruction::getElementId)
            .filter(id -> !id.isEmpty())
            .toList(),
        request.getMoveInstructionsList().stream().map(each -> move(each)).toList());
  }

  private static Activation activation(ActivateInstruction from) {
    return new Activation(
        from.getElementId(),
        from.getAncestorElementInstanceKey(),
        variables(from.getVariableInstructionsList()));
  }

  private static Move move(MoveInstruction from) {
    return new Move(
        from.getSourceElementId(),
        from.getSourceElementInstanceKey(),
        from.getTargetElementId(),
        ancestry(from),
        from.getAncestorElementInstanceKey(),
        variables(from.getVariableInstructionsList()));
  }

  private static Ancestry ancestry(MoveInstruction from) {
    if (from.getUseSourceParentKeyAsAncestorScopeKey()) return Ancestry.SOURCE_PARENT;
    return from.getInferAncestorScopeFromSourceHierarchy() ? Ancestry.INFERRED : Ancestry.GIVEN;
  }

  private static List<ScopeVariables> variables(List<VariableInstruction> from) {
    return from.stream()
        .map(
            each ->
                new ScopeVariables(each.getScopeId(), Requests.variables(each.getVariablesBytes())))
        .toList();
  }
}
