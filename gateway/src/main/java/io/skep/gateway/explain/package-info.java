/// Explains the steps, expressions and incidents of a process instance from its history.
@NullMarked
package io.skep.gateway.explain;

import org.jspecify.annotations.NullMarked;
