package io.skep.bootstrap.architecture.violation.devtools;

class KnowsAnAdapter {
  io.skep.bootstrap.architecture.violation.adapter.raft.OpensLogs known;
}
