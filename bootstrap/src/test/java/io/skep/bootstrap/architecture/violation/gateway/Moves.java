package io.skep.bootstrap.architecture.violation.gateway;

class Moves {
  io.skep.bootstrap.architecture.violation.mover.KnowsAnAdapter mover;
}
