/// Reads the history of all partitions for a caller: tenant scope, statistics, and what a batch
/// selects.
package io.skep.gateway.query;
