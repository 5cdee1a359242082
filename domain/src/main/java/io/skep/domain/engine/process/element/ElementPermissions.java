package io.skep.domain.engine.process.element;

import io.skep.domain.access.Permit;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.permission.PermissionGate;
import org.jspecify.annotations.NullMarked;

/// Checks permissions on the process of an element instance or of one of its parts.
@NullMarked
public final class ElementPermissions {
  private ElementPermissions() {}

  /// Checks the process of an element instance; nothing if the key is 0.
  public static void checkElement(PermissionGate gate, Permit permit, long key) {
    if (key == 0) return;
    Turn turn = gate.turn();
    ElementInstance instance = turn.sender().visible(turn.state().elements().get(key));
    if (instance != null) gate.need(permit, instance.definition().bpmnProcessId());
  }

  /// Checks the process of a job, an incident or another part of an element instance.
  public static void checkPart(PermissionGate gate, Permit permit, PartKind kind, long key) {
    Turn turn = gate.turn();
    Part part = turn.sender().visible(turn.state().elements().parts(kind).get(key));
    if (part != null) gate.need(permit, part.place().definition().bpmnProcessId());
  }
}
