/// The roles and permissions that each API call needs, and how calls are audited.
@NullMarked
package io.skep.port.in.access;

import org.jspecify.annotations.NullMarked;
