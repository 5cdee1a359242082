/// The AI agent connector: a language model that calls the elements of an ad-hoc sub-process as
/// tools.
@NullMarked
package io.skep.adapter.connector.agent;

import org.jspecify.annotations.NullMarked;
