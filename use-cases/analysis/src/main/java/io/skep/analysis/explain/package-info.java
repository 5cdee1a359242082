/// Explains the steps, expressions and incidents of a process instance from its history.
@NullMarked
package io.skep.analysis.explain;

import org.jspecify.annotations.NullMarked;
