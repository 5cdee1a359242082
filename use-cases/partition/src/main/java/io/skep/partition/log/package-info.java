/// How commands get into the log, and how results wait for their commit.
package io.skep.partition.log;
