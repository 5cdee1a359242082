/// Analyzes models and past instances by running the engine in memory.
@NullMarked
package io.skep.analysis;

import org.jspecify.annotations.NullMarked;
