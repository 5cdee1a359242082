/// Monitors disk and heap, and manages the caches and limits that a broker's partitions share.
package io.skep.partition.resources;
