/** Presents exported records as the typed values of the exporter API. */
@NullMarked
package io.skep.adapter.export.typed;

import org.jspecify.annotations.NullMarked;
