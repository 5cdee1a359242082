package org.apache.ratis.server.impl;

import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.TransferLeadership.Result;

/// Ends a leadership transfer that has failed at once. Ratis keeps it pending, and the leader then
/// refuses all entries until another one is elected (RATIS-2834).
public final class FailedTransfer {
  private FailedTransfer() {}

  /// Lets the leader take entries again. Does nothing if no transfer is pending.
  public static void clear(RaftServer.Division division) {
    ((RaftServerImpl) division)
        .getTransferLeadership()
        .complete(new Result(Result.Type.FAILED_TO_START, "an earlier transfer has failed"));
  }
}
