/* Through LD_PRELOAD, makes a small disk look like a quota on a large one. */
#include <string.h>
#include <sys/statvfs.h>

int statvfs(const char *path, struct statvfs *disk) {
    memset(disk, 0, sizeof *disk);
    disk->f_bsize = disk->f_frsize = 4096;
    disk->f_blocks = disk->f_bfree = disk->f_bavail = 1 << 26;
    return 0;
}

int statvfs64(const char *path, struct statvfs *disk) {
    return statvfs(path, disk);
}
