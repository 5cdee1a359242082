package io.skep.port.in.directory;

import io.skep.domain.access.caller.Caller;
import io.skep.port.in.TenantScope;

/// Who makes a call of the directory.
///
/// @param scope what the gate has admitted the call with
/// @param call such as `PUT /v2/users/ada`, for refusals
public record Asker(Caller caller, TenantScope scope, String call) {}
