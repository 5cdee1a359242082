/// Reads the components of a form's schema.
@NullMarked
package io.skep.analysis.form;

import org.jspecify.annotations.NullMarked;
