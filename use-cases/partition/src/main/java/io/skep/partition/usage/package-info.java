/// Measures what each process costs a partition, and keeps one process from harming the others.
@NullMarked
package io.skep.partition.usage;

import org.jspecify.annotations.NullMarked;
