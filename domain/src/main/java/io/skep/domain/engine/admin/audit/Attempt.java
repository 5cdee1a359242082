package io.skep.domain.engine.admin.audit;

import io.skep.domain.engine.kernel.audit.Act;
import org.jspecify.annotations.Nullable;

/// An audited action with its actor and outcome: the content of one audit log entry.
///
/// @param failure `null` if the action took effect
/// @param times how often the action was attempted, 1 or more
public record Attempt(Actor actor, Act act, @Nullable Failure failure, int times) {}
