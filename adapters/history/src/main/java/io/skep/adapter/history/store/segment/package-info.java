/// Segments: immutable files with ended instances, which the live file lists.
@NullMarked
package io.skep.adapter.history.store.segment;

import org.jspecify.annotations.NullMarked;
