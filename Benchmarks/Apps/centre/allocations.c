// Preloaded into tandem-node, this counts allocations and large copies in the file $ALLOCATION_COUNTS, which all nodes
// share. It does not see copies that the compiler has inlined.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

enum { ALLOCATIONS, LARGE_COPIES, COUNTERS };
enum { LARGE_BYTES = 128 };

static _Atomic uint64_t *counts;

__attribute__((constructor)) static void start(void) {
    const char *path = getenv("ALLOCATION_COUNTS");
    if (!path || strcmp(program_invocation_short_name, "tandem-node") != 0) return;
    int file = open(path, O_RDWR);
    void *shared = mmap(NULL, COUNTERS * sizeof *counts, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (shared == MAP_FAILED) abort();
    close(file);
    counts = shared;
}

// Functions are looked up on first use, because other libraries call them before `start` runs.
#define FORWARD(name, counter, condition, ...)                                                       \
    static __typeof__(name) *_Atomic next;                                                           \
    if (!next) next = (__typeof__(name) *)dlsym(RTLD_NEXT, #name);                                   \
    if (counts && (condition)) atomic_fetch_add_explicit(&counts[counter], 1, memory_order_relaxed); \
    return next(__VA_ARGS__)

void *malloc(size_t size) { FORWARD(malloc, ALLOCATIONS, 1, size); }
void *calloc(size_t count, size_t size) { FORWARD(calloc, ALLOCATIONS, 1, count, size); }
void *realloc(void *old, size_t size) { FORWARD(realloc, ALLOCATIONS, 1, old, size); }

int posix_memalign(void **result, size_t alignment, size_t size) {
    FORWARD(posix_memalign, ALLOCATIONS, 1, result, alignment, size);
}

void *memcpy(void *target, const void *source, size_t size) {
    FORWARD(memcpy, LARGE_COPIES, size >= LARGE_BYTES, target, source, size);
}

void *memmove(void *target, const void *source, size_t size) {
    FORWARD(memmove, LARGE_COPIES, size >= LARGE_BYTES, target, source, size);
}
