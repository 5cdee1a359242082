package io.skep.mover;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.mover.Outcome.Fault;
import io.skep.mover.Outcome.State;
import io.skep.mover.journal.KeyTable;
import io.skep.mover.source.Candidate;
import io.skep.mover.source.InstanceTree;
import io.skep.mover.source.Json;
import io.skep.mover.source.MoveException;
import io.skep.mover.source.Notes;
import io.skep.mover.source.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// One instance on its way from the source to the target. It belongs to one thread.
final class Passage {
  final Candidate candidate;
  final List<Fault> faults = new ArrayList<>();

  /// Empty until it is read.
  ObjectNode instance = Json.object();

  Notes notes = new Notes();

  /// Whether a dry run has found that one of its models is not here yet.
  boolean lacksModel;

  /// What the target has answered; missing until then.
  JsonNode result = MissingNode.getInstance();

  private String processId = "";
  private Map<String, Integer> counts = Map.of();
  private boolean hasEnded;

  Passage(Candidate candidate) {
    this.candidate = candidate;
  }

  /// Reads it anew.
  void read() {
    Reading reading = candidate.read();
    hasEnded = reading == null;
    if (reading == null) return;
    instance = reading.instance();
    notes = reading.notes();
    processId = instance.path("process").path("id").asText("");
    counts = InstanceTree.of(instance).counts();
  }

  /// Runs a step unless the passage is over. A failure that is about this instance becomes its
  /// fault.
  void attempt(Runnable step) {
    if (!isOpen()) return;
    try {
      step.run();
    } catch (MoveException.Unavailable e) {
      throw e;
    } catch (MoveException e) {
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
    return result.path("status").asText().equals("ALREADY_IMPORTED");
  }

  /// Empty if it has none.
  String key() {
    return result.path("processInstanceKey").asText("");
  }

  /// Those of all that has an id at the source.
  List<KeyTable.Row> keys() {
    return result
        .path("keys")
        .valueStream()
        .map(
            each ->
                new KeyTable.Row(
                    each.path("kind").asText(),
                    each.path("id").asText(),
                    each.path("key").asText()))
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
    return switch (result.path("status").asText()) {
      case "IMPORTED" -> State.MOVED;
      case "ALREADY_IMPORTED" -> State.ALREADY_HERE;
      case "IMPORTABLE" -> State.WOULD_MOVE;
      default -> State.MAY_MOVE;
    };
  }
}
