/// Searches as SQL.
package io.skep.adapter.history.search;
