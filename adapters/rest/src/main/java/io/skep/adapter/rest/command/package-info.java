/// What the routes that run commands share: the call, operation references and expected values.
@NullMarked
package io.skep.adapter.rest.command;

import org.jspecify.annotations.NullMarked;
