/// Routes for messages and signals.
@NullMarked
package io.skep.adapter.rest.message;

import org.jspecify.annotations.NullMarked;
