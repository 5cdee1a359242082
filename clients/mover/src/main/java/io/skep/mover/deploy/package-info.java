/// Which deployments of a source are needed, which of them a cluster has, and as which versions.
@NullMarked
package io.skep.mover.deploy;

import org.jspecify.annotations.NullMarked;
