/// Opens, moves and deletes replicas as the cluster's layout changes.
@NullMarked
package io.skep.partition.layout;

import org.jspecify.annotations.NullMarked;
