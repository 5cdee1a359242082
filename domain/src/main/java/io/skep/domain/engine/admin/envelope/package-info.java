/// The context that a sender attaches to a command, and the envelopes in which it is stored.
@NullMarked
package io.skep.domain.engine.admin.envelope;

import org.jspecify.annotations.NullMarked;
