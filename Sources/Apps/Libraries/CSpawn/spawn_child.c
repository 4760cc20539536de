#define _GNU_SOURCE
#include "spawn_child.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

pid_t spawn_child(char *const arguments[], char *const environment[], uid_t user, gid_t group, int directory, int log) {
    pid_t parent = getpid();
    pid_t child = fork();
    if (child != 0) return child;

    // The parent has other threads, so only async-signal-safe calls are allowed until exec.
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, NULL);
    signal(SIGINT, SIG_DFL);
    signal(SIGTERM, SIG_DFL);
    setsid();

    int copy = fcntl(directory, F_DUPFD, SPAWN_DIRECTORY_DESCRIPTOR + 1);
    if (copy < 0 || dup2(log, STDOUT_FILENO) < 0 || dup2(log, STDERR_FILENO) < 0) _exit(127);
    if (dup2(open("/dev/null", O_RDONLY), STDIN_FILENO) < 0 || dup2(copy, SPAWN_DIRECTORY_DESCRIPTOR) < 0) _exit(127);
    closefrom(SPAWN_DIRECTORY_DESCRIPTOR + 1);

    if (user != geteuid()) {
        if (syscall(SYS_setgroups, 0, NULL) != 0 || syscall(SYS_setgid, group) != 0) _exit(127);
        if (syscall(SYS_setuid, user) != 0) _exit(127);
    }
    // A change of user clears this setting, so it comes last.
    if (prctl(PR_SET_PDEATHSIG, SIGINT) != 0 || getppid() != parent || chdir("/") != 0) _exit(127);
    execve(arguments[0], arguments, environment);
    _exit(127);
}
