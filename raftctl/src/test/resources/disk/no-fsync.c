/* Makes every fsync succeed at once, through LD_PRELOAD, however busy the real disk is. */

int fsync(int fd) { return 0; }

int fdatasync(int fd) { return 0; }
