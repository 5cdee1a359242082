/// Tables, JSON output, progress, prompts and error messages.
@NullMarked
package io.skep.cli.output;

import org.jspecify.annotations.NullMarked;
