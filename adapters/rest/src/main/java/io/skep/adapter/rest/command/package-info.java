/// Routes that run commands: from JSON to commands, and from answers to JSON.
@NullMarked
package io.skep.adapter.rest.command;

import org.jspecify.annotations.NullMarked;
