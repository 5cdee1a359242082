/// The directory of identity data, which is state of partition 1: its commands, events and rules.
@NullMarked
package io.skep.domain.engine.admin.directory;

import org.jspecify.annotations.NullMarked;
