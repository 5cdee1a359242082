/// Handles the commands that define global task listeners.
@NullMarked
package io.skep.domain.engine.admin.listener;

import org.jspecify.annotations.NullMarked;
