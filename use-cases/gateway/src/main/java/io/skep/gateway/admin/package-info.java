/// Cluster-wide operations for operators: topology, layout changes, clock and purge.
package io.skep.gateway.admin;
