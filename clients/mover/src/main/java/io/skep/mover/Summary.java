package io.skep.mover;

import io.skep.mover.deploy.Name;
import io.skep.mover.deploy.Placement;
import io.skep.mover.source.Notes;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// The counts of a move.
public final class Summary {
  private final Map<Outcome.State, Long> instances = new EnumMap<>(Outcome.State.class);
  private final Map<Placement.State, Long> files = new EnumMap<>(Placement.State.class);
  final List<String> losses = new ArrayList<>();
  final List<String> problems = new ArrayList<>();
  List<Name> heldStartTimers = List.of();
  long messages;
  private long withLosses;

  void add(Outcome outcome) {
    instances.merge(outcome.state(), 1L, Long::sum);
    boolean isRefused = outcome.state() == Outcome.State.REFUSED;
    if (!isRefused && !outcome.notes().of(Notes.Kind.LOST).isEmpty()) withLosses++;
  }

  void add(Placement file) {
    files.merge(file.state(), 1L, Long::sum);
  }

  public long instances(Outcome.State state) {
    return instances.getOrDefault(state, 0L);
  }

  public long files(Placement.State state) {
    return files.getOrDefault(state, 0L);
  }

  /// How many of the instances that are not refused lose something.
  public long withLosses() {
    return withLosses;
  }

  /// How many buffered messages are here, or would be.
  public long messages() {
    return messages;
  }

  /// What is lost beside single instances.
  public List<String> losses() {
    return List.copyOf(losses);
  }

  /// What has gone wrong beside single instances and files, and what to do about it.
  public List<String> problems() {
    return List.copyOf(problems);
  }

  /// The processes whose timer start events are paused in the target, or would be.
  public List<Name> heldStartTimers() {
    return heldStartTimers;
  }

  /// Whether all was moved, or would be.
  public boolean isWhole() {
    return problems.isEmpty()
        && instances(Outcome.State.REFUSED) == 0
        && files(Placement.State.REFUSED) == 0;
  }
}
