/// The searchable history of a broker's partitions.
@NullMarked
package io.skep.adapter.history;

import org.jspecify.annotations.NullMarked;
