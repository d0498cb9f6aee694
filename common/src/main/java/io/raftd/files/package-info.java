/** Reading and replacing files, and their errors, shared by the daemon and the command line. */
@NullMarked
package io.raftd.files;

import org.jspecify.annotations.NullMarked;
