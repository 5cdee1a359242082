/// Commands that report durations and throughput.
@NullMarked
package io.skep.cli.statistics;

import org.jspecify.annotations.NullMarked;
