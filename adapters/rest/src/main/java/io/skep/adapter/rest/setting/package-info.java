/// Routes for cluster variables, global listeners, secrets and the clock.
@NullMarked
package io.skep.adapter.rest.setting;

import org.jspecify.annotations.NullMarked;
