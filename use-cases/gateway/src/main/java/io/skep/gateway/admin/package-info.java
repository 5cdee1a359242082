/// Cluster-wide operations for operators: topology, backups, layout changes, clock and purge.
package io.skep.gateway.admin;
