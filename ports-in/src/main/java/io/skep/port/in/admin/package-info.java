/// Administration of the whole cluster: status, scaling, recovery, exporters, clock and purge.
package io.skep.port.in.admin;
