/// The directory as state of the first partition: its commands, events and rules.
@NullMarked
package io.skep.domain.engine.admin.directory;

import org.jspecify.annotations.NullMarked;
