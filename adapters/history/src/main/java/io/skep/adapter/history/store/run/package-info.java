/// Runs: immutable, sorted files with the items that are not packed into blocks. See ADR 100.
@NullMarked
package io.skep.adapter.history.store.run;

import org.jspecify.annotations.NullMarked;
