package io.skep.domain.engine.process.element.limits;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.State;
import io.skep.domain.engine.process.element.ElementInstance;

/// The part of a process instance's index entry from which [InstanceWeights] are restored.
public final class WeightEntries {
  private static final int ALONE = 0;
  private static final int ROOT_OF_TREE = 1;
  private static final int CALLED = 2;

  private WeightEntries() {}

  public static void write(ElementInstance process, State state, StateWriter out) {
    out.writeLong(process.definition().key()).writeLong(process.owner().weight());
    if (process.callerKey() != 0)
      out.writeByte(CALLED).writeLong(process.callerKey() - process.key());
    else out.writeByte(hasTree(process, state) ? ROOT_OF_TREE : ALONE);
  }

  private static boolean hasTree(ElementInstance at, State state) {
    if (at.calledKey() != 0 || state.variables().refersToValue(at.key())) return true;
    for (long key = at.firstChild(); key != 0; ) {
      ElementInstance child = state.elements().get(key);
      if (hasTree(child, state)) return true;
      key = child.nextSibling();
    }
    return false;
  }

  public static void restore(long key, State state, StateReader in) {
    long definitionKey = in.readLong();
    long bytes = in.readLong();
    state.loads().restoreWeight(definitionKey, bytes);
    InstanceWeights weights = state.elements().weights();
    int role = in.readByte();
    if (role == CALLED) weights.restoreCalled(key, key + in.readLong(), bytes);
    else if (role == ROOT_OF_TREE) weights.restoreRoot(key, definitionKey, bytes);
  }
}
