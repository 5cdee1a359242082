/// Derives the inputs of ended process instances from the history, and runs them against changed
/// models in a sandbox. See ADR 88.
@NullMarked
package io.skep.analysis.replay;

import org.jspecify.annotations.NullMarked;
