/// The console's files, and addresses that lead to it.
package io.skep.adapter.rest.console;
