package io.skep.port.in.directory;

import io.skep.domain.access.caller.Caller;
import io.skep.port.in.TenantScope;

/// The caller of a directory operation, with the context of its request.
///
/// @param scope the scope with which the gate has admitted the call
/// @param call such as `PUT /v2/users/ada`, for refusals
public record Asker(Caller caller, TenantScope scope, String call) {}
