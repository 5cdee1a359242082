/// The engine of a replica, its lock and its checkpoints.
package io.skep.partition.state;
