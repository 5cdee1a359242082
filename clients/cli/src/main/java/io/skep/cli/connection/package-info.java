/// HTTP calls to a cluster, and the credentials that they use.
@NullMarked
package io.skep.cli.connection;

import org.jspecify.annotations.NullMarked;
