/** Loads and runs exporters, and keeps their positions. */
@NullMarked
package io.skep.adapter.export.host;

import org.jspecify.annotations.NullMarked;
