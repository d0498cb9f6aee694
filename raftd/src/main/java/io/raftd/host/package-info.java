/**
 * What the daemon needs from its machine: a usable data path, free ports, file descriptors, native
 * libraries and marker files.
 */
@NullMarked
package io.raftd.host;

import org.jspecify.annotations.NullMarked;
