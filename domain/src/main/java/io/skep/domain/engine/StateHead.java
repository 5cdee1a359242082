package io.skep.domain.engine;

import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The part of a stored state that is written as a whole each time: everything that is no
/// aggregate.
///
/// To take one costs little, whatever there is: messages for other partitions and follow-ups that
/// were left, of which there may be many, never change and are written later, perhaps by another
/// thread.
final class StateHead {
  /// The format with tagged sections. A new [HeadSection] does not change it.
  private static final int TAGGED_FORMAT = 20;

  /// The oldest behaviour of the engine that is still known.
  private static final int OLDEST_LOGIC = 1;

  private final StateWriter out = new StateWriter();
  private final List<Consumer<StateWriter>> parts = new ArrayList<>();

  private StateHead(State state, long position, long nowMs) {
    int logicVersion = state.logicVersion() == 0 ? Engine.LOGIC_VERSION : state.logicVersion();
    List<HeadSection> needed =
        HeadSection.ALL.stream().filter(section -> section.isNeeded().test(state)).toList();
    out.writeInt(TAGGED_FORMAT).writeInt(logicVersion).writeInt(state.partitionId());
    out.writeLong(position).writeLong(nowMs).writeLong(state.lastKey());
    out.writeInt(needed.size());
    for (HeadSection section : needed) {
      parts.add(head -> head.writeText(section.tag()));
      parts.add(section.capture().apply(state));
    }
  }

  /// Between two turns.
  static StateHead of(State state, long position, long nowMs) {
    return new StateHead(state, position, nowMs);
  }

  /// Once. The state may have gone on.
  byte[] toBytes() {
    for (Consumer<StateWriter> part : parts) part.accept(out);
    return out.toBytes();
  }

  /// Reads into an engine that is new.
  static void read(byte[] bytes, Engine engine) {
    State state = engine.state();
    var in = new StateReader(bytes);
    int format = in.readInt();
    check("state format", format, UntaggedFormats.OLDEST, TAGGED_FORMAT);
    int logicVersion = in.readInt();
    check("logic version", logicVersion, OLDEST_LOGIC, Engine.LOGIC_VERSION);
    state.acted(logicVersion);
    int writtenBy = in.readInt();
    if (writtenBy != state.partitionId()) {
      throw new CorruptStateException(
          "Expected the state of partition %d, but it is that of partition %d"
              .formatted(state.partitionId(), writtenBy));
    }
    engine.restore(in.readLong(), in.readLong());
    state.restoreLastKey(in.readLong());
    if (format == TAGGED_FORMAT) readTagged(in, state);
    else UntaggedFormats.read(format, state, in);
    if (!in.atEnd())
      throw new CorruptStateException("Expected the end of a state's head, but there is more");
  }

  private static void readTagged(StateReader in, State state) {
    for (int i = in.readCount(); i > 0; i--) {
      String tag = in.readText();
      HeadSection section = HeadSection.find(tag);
      if (section == null) {
        throw new CorruptStateException(
            "Expected a section of the state that this version knows, but it is '%s': it was written by a newer version"
                .formatted(tag));
      }
      section.read().accept(state, in);
    }
  }

  private static void check(String what, int found, int oldest, int newest) {
    if (found >= oldest && found <= newest) return;
    String range = oldest == newest ? String.valueOf(newest) : "%d to %d".formatted(oldest, newest);
    throw new CorruptStateException(
        "Expected %s %s, but it is %d: it was written by %s version"
            .formatted(what, range, found, found > newest ? "a newer" : "an older"));
  }
}
