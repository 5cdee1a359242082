/// The files of the console and the manual, and addresses that lead to the console.
@NullMarked
package io.skep.adapter.rest.console;

import org.jspecify.annotations.NullMarked;
