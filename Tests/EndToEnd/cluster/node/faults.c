/* Faults of the operating system for one process (LD_PRELOAD), chosen by environment variables. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

/* The wall clock is ten minutes ahead once the file STEP_CLOCK_FILE exists. */
int clock_gettime(clockid_t clock, struct timespec *now) {
    int result = (int)syscall(SYS_clock_gettime, clock, now);
    const char *file = getenv("STEP_CLOCK_FILE");
    if (clock == CLOCK_REALTIME && file && access(file, F_OK) == 0) now->tv_sec += 600;
    return result;
}

static int sync_or_fail(const char *variable, long call, int descriptor) {
    const char *code = getenv(variable);
    if (!code) return (int)syscall(call, descriptor);
    errno = atoi(code);
    return -1;
}

int fsync(int descriptor) { return sync_or_fail("FSYNC_ERRNO", SYS_fsync, descriptor); }
int fdatasync(int descriptor) { return sync_or_fail("FDATASYNC_ERRNO", SYS_fdatasync, descriptor); }

/* The first EMFILE_COUNT attempts to create a file find no free descriptor. */
int open(const char *path, int flags, ...) {
    static _Atomic int attempts;
    if (!(flags & O_CREAT)) return openat(AT_FDCWD, path, flags, 0);
    const char *count = getenv("EMFILE_COUNT");
    if (count && attempts++ < atoi(count)) {
        write(STDERR_FILENO, "EMFILE\n", 7);
        errno = EMFILE;
        return -1;
    }
    va_list arguments;
    va_start(arguments, flags);
    mode_t mode = va_arg(arguments, mode_t);
    va_end(arguments);
    return openat(AT_FDCWD, path, flags, mode);
}
