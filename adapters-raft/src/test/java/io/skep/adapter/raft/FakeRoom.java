package io.skep.adapter.raft;

import io.skep.port.in.DiskRoom;

/// Room as a test gives it.
public final class FakeRoom implements DiskRoom {
  public volatile boolean isEnough = true;

  @Override
  public boolean isEnoughToProcess() {
    return isEnough;
  }

  @Override
  public boolean isEnoughToReplicate() {
    return isEnough;
  }
}
