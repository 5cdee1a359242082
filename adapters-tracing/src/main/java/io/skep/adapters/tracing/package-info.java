/// Traces of process instances, by OpenTelemetry.
@NullMarked
package io.skep.adapters.tracing;

import org.jspecify.annotations.NullMarked;
