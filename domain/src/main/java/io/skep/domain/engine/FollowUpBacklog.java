package io.skep.domain.engine;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.process.variable.PendingResults;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Follow-ups that were too many for one turn and wait for the next. Without
/// [Replayed#ONE_BACKLOG], only those that belong to no process instance wait here.
public final class FollowUpBacklog implements Journal.Undoable {
  private final Journal journal;
  private List<Command> commands;
  private long signalStarts;

  FollowUpBacklog(Journal journal) {
    this(journal, List.of());
  }

  private FollowUpBacklog(Journal journal, List<Command> commands) {
    this.journal = journal;
    this.commands = commands;
  }

  public boolean isEmpty() {
    return commands.isEmpty();
  }

  public List<Command> commands() {
    return commands;
  }

  /// How many instances thrown signals have started since there last were no follow-ups left.
  public long signalStarts() {
    return signalStarts;
  }

  void countSignalStarts(long total) {
    journal.note(this, signalStarts, commands);
    signalStarts = total;
  }

  void restoreSignalStarts(long total) {
    signalStarts = total;
  }

  void add(List<Command> more) {
    var all = new ArrayList<Command>(commands.size() + more.size());
    all.addAll(commands);
    all.addAll(more);
    replace(all);
  }

  void clear() {
    replace(List.of());
  }

  private void replace(List<Command> by) {
    journal.note(this, signalStarts, commands);
    commands = by;
  }

  @Override
  @SuppressWarnings("unchecked")
  public void undo(long key, Object value) {
    signalStarts = key;
    commands = (List<Command>) value;
  }

  /// Returns a writer of the current follow-ups, which may run later on another thread.
  Consumer<StateWriter> capture(int logicVersion) {
    List<Command> captured = commands;
    return out ->
        PendingResults.writeAll(
            captured, !Replayed.VALUES_STORED_IN_EACH_PLACE.isIn(logicVersion), out);
  }

  void read(StateReader in) {
    int count = in.readCount();
    var read = new ArrayList<Command>(count);
    var results = new PendingResults();
    for (int i = 0; i < count; i++) {
      int kind = in.readByte();
      read.add(kind == PendingResults.KIND ? results.read(in) : CommandFormat5.read(kind, in));
    }
    commands = read;
  }
}
