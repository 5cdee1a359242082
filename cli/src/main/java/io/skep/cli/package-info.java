/// Commands for people at a terminal.
package io.skep.cli;
