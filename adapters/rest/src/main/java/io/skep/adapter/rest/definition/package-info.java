/// Routes that deploy, read, evaluate and delete definitions.
@NullMarked
package io.skep.adapter.rest.definition;

import org.jspecify.annotations.NullMarked;
