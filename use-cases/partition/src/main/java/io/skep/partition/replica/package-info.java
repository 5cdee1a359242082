/// One replica of a partition: takes requests in, applies the log and wires the other packages.
package io.skep.partition.replica;
