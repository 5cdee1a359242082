/// Routes that start, change, transfer and explain instances.
@NullMarked
package io.skep.adapter.rest.instance;

import org.jspecify.annotations.NullMarked;
