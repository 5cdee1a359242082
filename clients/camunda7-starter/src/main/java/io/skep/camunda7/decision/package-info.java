/// The `DecisionService`, and the Java types of decision results.
@NullMarked
package io.skep.camunda7.decision;

import org.jspecify.annotations.NullMarked;
