/// Reads what the history has of process instances, for explanations, replays and saved tests.
@NullMarked
package io.skep.analysis.past;

import org.jspecify.annotations.NullMarked;
