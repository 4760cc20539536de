#include <sys/types.h>

/// The descriptor under which an isolated child receives its `file`, which is often a directory.
#define SPAWN_DIRECTORY_DESCRIPTOR 3

/// What an isolated child gets in place of its parent's environment and identity.
struct child_isolation {
    char *const *environment;
    uid_t user;
    gid_t group;
    int file;
};

/// Starts a program that writes standard output and error to `log`, and returns its process id, or -1 with errno set.
///
/// With `isolation`, the child has a session of its own, starts in the root folder and inherits no descriptor but
/// `file`. With NULL, it has a process group of its own, and the program is looked up in PATH.
///
/// The child receives `death_signal` when the calling thread ends, so call this from a thread that waits for the child.
/// It exits with 127 or 126 if the program cannot be started.
pid_t start_child(char *const arguments[], int log, int death_signal, const struct child_isolation *isolation);
