/// An instance of Camunda 8 while it is put together, whether from records or from searches.
@NullMarked
package io.skep.mover.camunda8.draft;

import org.jspecify.annotations.NullMarked;
