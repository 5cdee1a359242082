/// Searches and change events, and the filter readers and page writers that other routes share.
@NullMarked
package io.skep.adapter.rest.search;

import org.jspecify.annotations.NullMarked;
