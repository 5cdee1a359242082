/// The REST API `/v2` and the console.
package io.skep.adapter.rest;
