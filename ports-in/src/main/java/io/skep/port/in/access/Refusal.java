package io.skep.port.in.access;

import io.skep.domain.access.caller.Caller;

/// A call that a gateway has refused a known caller, for want of a role or permission.
///
/// @param call such as `POST /v2/deployments` or `DeployResource`
/// @param reason what the caller is told
public record Refusal(Caller caller, Operation operation, String call, String reason) {}
