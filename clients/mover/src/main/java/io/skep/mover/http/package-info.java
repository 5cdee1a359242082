/// The address, credentials and certificates of a source.
@NullMarked
package io.skep.mover.http;

import org.jspecify.annotations.NullMarked;
