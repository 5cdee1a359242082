/// The HTTP client for sources and for the cluster that is moved into.
@NullMarked
package io.skep.mover.http;

import org.jspecify.annotations.NullMarked;
