/// Sends the spans of process instances by OTLP, with OpenTelemetry's SDK.
@NullMarked
package io.skep.adapter.tracing;

import org.jspecify.annotations.NullMarked;
