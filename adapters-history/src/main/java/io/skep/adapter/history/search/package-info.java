/// Searches in the SQLite files, and the threads that run searches.
package io.skep.adapter.history.search;
