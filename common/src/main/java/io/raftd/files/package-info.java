/** File error messages and digests, shared by the daemon and the command line. */
@NullMarked
package io.raftd.files;

import org.jspecify.annotations.NullMarked;
