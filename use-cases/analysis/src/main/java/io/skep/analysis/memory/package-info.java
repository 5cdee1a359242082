/// The share of the heap that replays and explanations may use together.
@NullMarked
package io.skep.analysis.memory;

import org.jspecify.annotations.NullMarked;
