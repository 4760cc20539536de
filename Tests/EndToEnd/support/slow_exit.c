/* Preloaded into a program. After its other exit handlers, continues the process RESUMED_PID and gives the program's
   threads time to run, as a busy machine does. */
#define _GNU_SOURCE
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

static void linger(int status, void *argument) {
    kill(atoi(getenv("RESUMED_PID")), SIGCONT);
    sleep(3);
}

__attribute__((constructor)) static void start(void) { on_exit(linger, NULL); }
