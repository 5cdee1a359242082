/// Routes that erase personal data.
@NullMarked
package io.skep.adapter.rest.privacy;

import org.jspecify.annotations.NullMarked;
