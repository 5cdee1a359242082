package io.skep.mover;

import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.api.Json;
import io.skep.api.model.InstanceImportResult;
import io.skep.mover.Outcome.Fault;
import io.skep.mover.Outcome.State;
import io.skep.mover.journal.KeyTable;
import io.skep.mover.source.Candidate;
import io.skep.mover.source.InstanceTree;
import io.skep.mover.source.Notes;
import io.skep.mover.source.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// One instance on its way from the source to the target. It belongs to one thread.
final class InstanceMove {
  final Candidate candidate;
  final List<Fault> faults = new ArrayList<>();

  /// Empty until it is read.
  ObjectNode instance = Json.object();

  Notes notes = new Notes();

  /// Whether a dry run has found that one of its models is not here yet.
  boolean lacksModel;

  /// What the target has answered; missing until then.
  InstanceImportResult result = new InstanceImportResult(MissingNode.getInstance());

  private String processId = "";
  private Map<String, Integer> counts = Map.of();
  private boolean hasEnded;

  InstanceMove(Candidate candidate) {
    this.candidate = candidate;
  }

  /// Reads the instance's current state from the source.
  void read() {
    Reading reading = candidate.read();
    hasEnded = reading == null;
    if (reading == null) return;
    instance = reading.instance();
    notes = reading.notes();
    InstanceTree tree = InstanceTree.of(instance);
    processId = tree.parts().getFirst().processId();
    counts = tree.counts();
  }

  /// Runs a step unless the passage is over. A failure that is about this instance becomes its
  /// fault.
  void attempt(Runnable step) {
    if (!isOpen()) return;
    try {
      step.run();
    } catch (ClientException.Unavailable e) {
      throw e;
    } catch (ClientException e) {
      refuse(String.valueOf(e.getMessage()));
    }
  }

  void refuse(String reason) {
    faults.add(new Fault("", reason));
  }

  boolean isOpen() {
    return !hasEnded && faults.isEmpty();
  }

  boolean wasHereBefore() {
    return result.status().equals("ALREADY_IMPORTED");
  }

  /// Empty if it has none.
  String key() {
    return result.processInstanceKey();
  }

  /// Those of all that has an id at the source.
  List<KeyTable.Row> keys() {
    return result.keys().stream()
        .map(each -> new KeyTable.Row(each.kind(), each.id(), each.key()))
        .toList();
  }

  Outcome outcome() {
    return new Outcome(
        candidate.id(),
        candidate.place(),
        processId,
        state(),
        faults.isEmpty() ? key() : "",
        counts,
        notes,
        List.copyOf(faults));
  }

  private State state() {
    if (!faults.isEmpty()) return State.REFUSED;
    if (hasEnded) return State.ENDED;
    return switch (result.status()) {
      case "IMPORTED" -> State.MOVED;
      case "ALREADY_IMPORTED" -> State.ALREADY_HERE;
      case "IMPORTABLE" -> State.WOULD_MOVE;
      default -> State.MAY_MOVE;
    };
  }
}
