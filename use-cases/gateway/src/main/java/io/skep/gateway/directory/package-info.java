/// Reads, changes and explains identity data (the directory) for clients.
@NullMarked
package io.skep.gateway.directory;

import org.jspecify.annotations.NullMarked;
