/// Commands for the status, size, backups and clock of a cluster.
@NullMarked
package io.skep.cli.cluster;

import org.jspecify.annotations.NullMarked;
