package io.skep.adapter.rest.instance;

import io.skep.adapter.rest.command.OperationReferences;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.operation.modification.Ancestry;
import io.skep.domain.engine.operation.modification.ModificationCommand.Activation;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.Move;
import io.skep.domain.engine.operation.modification.ModificationCommand.ScopeVariables;
import java.util.ArrayList;
import java.util.List;

/// Reads the instructions that modify a process instance.
final class Modifications {
  private static final long NONE = -1;

  private Modifications() {}

  static Command read(Request request) {
    JsonBody body = request.body();
    var keys = new ArrayList<Long>();
    var elementIds = new ArrayList<String>();
    for (JsonBody each : body.children("terminateInstructions")) {
      if (each.has("elementId")) elementIds.add(each.neededText("elementId"));
      else keys.add(each.neededKey("elementInstanceKey"));
    }
    return OperationReferences.of(
        body,
        new ModifyProcessInstance(
            InstanceRoutes.key(request),
            body.children("activateInstructions").stream().map(Modifications::activation).toList(),
            keys,
            elementIds,
            body.children("moveInstructions").stream().map(Modifications::move).toList()));
  }

  private static Activation activation(JsonBody instruction) {
    return new Activation(
        instruction.neededText("elementId"),
        instruction.key("ancestorElementInstanceKey", NONE),
        variables(instruction));
  }

  private static Move move(JsonBody instruction) {
    JsonBody source = instruction.child("sourceElementInstruction");
    String sourceId = "";
    long sourceKey = NONE;
    switch (source.neededText("sourceType")) {
      case "byId" -> sourceId = source.neededText("sourceElementId");
      case "byKey" -> sourceKey = source.neededKey("sourceElementInstanceKey");
      default -> throw source.unreadable("sourceType", "byId or byKey");
    }
    JsonBody ancestor = instruction.child("ancestorScopeInstruction");
    return new Move(
        sourceId,
        sourceKey,
        instruction.neededText("targetElementId"),
        ancestry(ancestor),
        ancestor.key("ancestorElementInstanceKey", NONE),
        variables(instruction));
  }

  private static Ancestry ancestry(JsonBody ancestor) {
    return switch (ancestor.text("ancestorScopeType", "direct")) {
      case "direct" -> Ancestry.GIVEN;
      case "inferred" -> Ancestry.INFERRED;
      case "sourceParent" -> Ancestry.SOURCE_PARENT;
      default -> throw ancestor.unreadable("ancestorScopeType", "direct, inferred or sourceParent");
    };
  }

  private static List<ScopeVariables> variables(JsonBody instruction) {
    return instruction.children("variableInstructions").stream()
        .map(each -> new ScopeVariables(each.text("scopeId", ""), each.object("variables")))
        .toList();
  }
}
