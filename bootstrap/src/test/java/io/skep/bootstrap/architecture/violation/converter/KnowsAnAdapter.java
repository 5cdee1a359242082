package io.skep.bootstrap.architecture.violation.converter;

class KnowsAnAdapter {
  io.skep.bootstrap.architecture.violation.adapter.raft.OpensLogs known;
}
