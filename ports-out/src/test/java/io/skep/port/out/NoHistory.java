package io.skep.port.out;

import io.skep.domain.engine.Event;
import java.util.List;

/// Keeps nothing, and is not asked to.
public final class NoHistory implements HistoryFeed {
  @Override
  public boolean isOpen() {
    return false;
  }

  @Override
  public void accept(int partitionId, long position, long timeMs, List<Event> events) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void secure(int partitionId, long position) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void startAfter(int partitionId, long position, Survey now) {
    throw new UnsupportedOperationException();
  }
}
