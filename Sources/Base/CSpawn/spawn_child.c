#define _GNU_SOURCE
#include "spawn_child.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

// The parent has other threads, so the child may use only async-signal-safe calls until exec.

static void redirect(int log) {
    if (dup2(log, STDOUT_FILENO) < 0 || dup2(log, STDERR_FILENO) < 0) _exit(127);
    int null = open("/dev/null", O_RDONLY);
    if (dup2(null, STDIN_FILENO) < 0) _exit(127);
    if (null > STDERR_FILENO) close(null);
}

static void isolate(const struct child_isolation *isolation, int log) {
    signal(SIGINT, SIG_DFL);
    signal(SIGTERM, SIG_DFL);
    setsid();

    int copy = fcntl(isolation->file, F_DUPFD, SPAWN_DIRECTORY_DESCRIPTOR + 1);
    if (copy < 0) _exit(127);
    redirect(log);
    if (dup2(copy, SPAWN_DIRECTORY_DESCRIPTOR) < 0) _exit(127);
    closefrom(SPAWN_DIRECTORY_DESCRIPTOR + 1);

    if (isolation->user != geteuid()) {
        if (syscall(SYS_setgroups, 0, NULL) != 0 || syscall(SYS_setgid, isolation->group) != 0) _exit(127);
        if (syscall(SYS_setuid, isolation->user) != 0) _exit(127);
    }
    if (chdir("/") != 0) _exit(127);
}

// In its own group the child does not see Ctrl-C, so the parent chooses the order of stopping.
static void leave_group(int log) {
    for (int number = 1; number < NSIG; number++) signal(number, SIG_DFL);
    setpgid(0, 0);
    redirect(log);
}

static void report_failure(const char *program) {
    int error = errno;
    const char *parts[] = {"failed to execute ", program, ": ", strerrordesc_np(error), "\n"};
    for (size_t index = 0; index < sizeof parts / sizeof *parts; index++) {
        if (parts[index] && write(STDERR_FILENO, parts[index], strlen(parts[index])) < 0) break;
    }
    _exit(error == ENOENT ? 127 : 126);
}

pid_t start_child(char *const arguments[], int log, int death_signal, const struct child_isolation *isolation) {
    // A signal that arrives early stays pending until the child has dropped the parent's handlers.
    sigset_t mask, previous;
    sigfillset(&mask);
    pthread_sigmask(SIG_SETMASK, &mask, &previous);
    pid_t parent = getpid();
    pid_t child = fork();
    if (child != 0) {
        int error = errno;
        // The group must exist as soon as the caller can signal it.
        if (child > 0 && !isolation) setpgid(child, child);
        pthread_sigmask(SIG_SETMASK, &previous, NULL);
        errno = error;
        return child;
    }

    if (isolation) {
        isolate(isolation, log);
    } else {
        leave_group(log);
    }
    // A change of user clears this setting, so it comes last.
    if (prctl(PR_SET_PDEATHSIG, death_signal) != 0 || getppid() != parent) _exit(127);
    sigemptyset(&mask);
    sigprocmask(SIG_SETMASK, &mask, NULL);
    if (isolation) {
        execve(arguments[0], arguments, isolation->environment);
    } else {
        execvp(arguments[0], arguments);
        report_failure(arguments[0]);
    }
    _exit(127);
}
