/// Runs process instances again with their recorded inputs, in their own and in changed models. See
/// ADR 88.
@NullMarked
package io.skep.analysis.replay;

import org.jspecify.annotations.NullMarked;
