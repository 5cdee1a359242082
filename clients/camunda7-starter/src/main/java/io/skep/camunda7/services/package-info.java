/// The common calls of `RuntimeService` and `TaskService`, on the REST API and the outbox.
///
/// Classes with public methods stand behind the interfaces of the engine; see `EngineApi.proxy`.
@NullMarked
package io.skep.camunda7.services;

import org.jspecify.annotations.NullMarked;
