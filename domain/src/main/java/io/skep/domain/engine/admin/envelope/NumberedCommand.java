package io.skep.domain.engine.admin.envelope;

import io.skep.domain.engine.Command;

/// A command that its gateway has numbered, so that the gateway can send it again after a leader
/// change. A partition runs each number once ([CommandNumbers]).
///
/// @param gateway identifies one run of a gateway process
/// @param number counts the gateway's commands for this partition, from 0
public record NumberedCommand(Command command, long gateway, long number) implements Envelope {}
