/// Searches in the SQLite files, and the threads that run searches.
@NullMarked
package io.skep.adapter.history.search;

import org.jspecify.annotations.NullMarked;
