/// Commands for groups of incidents.
@NullMarked
package io.skep.cli.incident;

import org.jspecify.annotations.NullMarked;
