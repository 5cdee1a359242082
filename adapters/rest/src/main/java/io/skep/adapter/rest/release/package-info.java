/// Routes for releases and rollouts.
@NullMarked
package io.skep.adapter.rest.release;

import org.jspecify.annotations.NullMarked;
