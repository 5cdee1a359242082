package io.skep.domain.engine.admin.audit;

import io.skep.domain.engine.kernel.audit.Act;
import org.jspecify.annotations.Nullable;

/// An act, with its actor and what came of it.
///
/// @param failure `null` if it took effect
/// @param times how often it was tried, 1 or more
public record Attempt(Actor actor, Act act, @Nullable Failure failure, int times) {}
