/// Starts each notification once: partition 1 stores the time up to which events are delivered.
@NullMarked
package io.skep.domain.engine.admin.notification;

import org.jspecify.annotations.NullMarked;
