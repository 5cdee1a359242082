/// What a move writes to disk: the steps that it still owes, and the table of keys.
@NullMarked
package io.skep.mover.journal;

import org.jspecify.annotations.NullMarked;
