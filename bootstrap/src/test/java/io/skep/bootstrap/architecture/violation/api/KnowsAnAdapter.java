package io.skep.bootstrap.architecture.violation.api;

public class KnowsAnAdapter {
  io.skep.bootstrap.architecture.violation.adapter.raft.OpensLogs known;
}
