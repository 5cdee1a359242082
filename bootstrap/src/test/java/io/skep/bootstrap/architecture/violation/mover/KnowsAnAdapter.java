package io.skep.bootstrap.architecture.violation.mover;

public class KnowsAnAdapter {
  io.skep.bootstrap.architecture.violation.adapter.raft.OpensLogs known;
}
