/// The duties of a partition's leader, and how they start and stop.
package io.skep.partition.leader;
