/// Commands for the notes of process instances, incidents and user tasks.
@NullMarked
package io.skep.cli.note;

import org.jspecify.annotations.NullMarked;
