/// Routes that read deployed definitions and their webhooks.
@NullMarked
package io.skep.adapter.rest.definition;

import org.jspecify.annotations.NullMarked;
