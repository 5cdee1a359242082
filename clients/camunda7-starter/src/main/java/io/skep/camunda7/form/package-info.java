/// The `FormService`, on the form definitions in the original models.
@NullMarked
package io.skep.camunda7.form;

import org.jspecify.annotations.NullMarked;
