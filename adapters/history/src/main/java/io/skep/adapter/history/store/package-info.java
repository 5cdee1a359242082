/// The SQLite tables of the history, and the code that writes and expires their rows.
@NullMarked
package io.skep.adapter.history.store;

import org.jspecify.annotations.NullMarked;
