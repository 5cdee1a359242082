package io.skep.port.in.access;

import io.skep.domain.access.caller.Caller;

/// A call that a gateway has refused because the authenticated caller lacks a role or permission.
///
/// @param call such as `POST /v2/deployments` or `DeployResource`
/// @param reason the message that the caller receives
public record Refusal(Caller caller, Operation operation, String call, String reason) {}
