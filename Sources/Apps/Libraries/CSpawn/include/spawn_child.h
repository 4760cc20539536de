#include <sys/types.h>

/// The descriptor under which a child receives `directory`.
#define SPAWN_DIRECTORY_DESCRIPTOR 3

/// Starts a program in a session of its own and returns its process id, or -1 with errno set.
///
/// The child runs as `user` and `group`, writes standard output and error to `log`, and inherits no descriptor but
/// `directory`. It receives SIGINT when the calling thread ends, so call this from a thread that waits for the child.
/// It exits with 127 if the program cannot be started.
pid_t spawn_child(char *const arguments[], char *const environment[], uid_t user, gid_t group, int directory, int log);
