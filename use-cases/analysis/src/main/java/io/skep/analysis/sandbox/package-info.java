/// Runs the engine in memory, for checks, test scenarios and replays (ADR 87).
@NullMarked
package io.skep.analysis.sandbox;

import org.jspecify.annotations.NullMarked;
