/// The connector that sends messages.
@NullMarked
package io.skep.adapter.connector.message;

import org.jspecify.annotations.NullMarked;
