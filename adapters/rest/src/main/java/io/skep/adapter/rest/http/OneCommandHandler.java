package io.skep.adapter.rest.http;

/// A handler that makes one command of the request alone, and sends it with the request's
/// [Request#idempotencyKey]. The partition then stores the response together with the command's
/// effect. Other handlers need to know nothing of keys: see [IdempotentRequests].
@FunctionalInterface
public interface OneCommandHandler extends Handler {}
