/** The files that hold a partition's exported records, and their format. */
@NullMarked
package io.skep.adapter.export.stream;

import org.jspecify.annotations.NullMarked;
