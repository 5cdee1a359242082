/// Converts form files, and makes them of generated task forms.
@NullMarked
package io.skep.converter.form;

import org.jspecify.annotations.NullMarked;
