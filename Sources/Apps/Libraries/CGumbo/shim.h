#include <gumbo.h>
#include <setjmp.h>
#include <time.h>

// Gumbo has no limits: deep nesting takes quadratic time and memory, and freeing the tree overflows the stack. It
// therefore allocates from the caller's arena, and the allocator abandons a parse that is over budget.

struct parse_budget {
    char *next, *end;
    double deadline;
    unsigned allocations;
    jmp_buf exceeded;
};

static inline double thread_seconds(void) {
    struct timespec time;
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return time.tv_sec + time.tv_nsec / 1e9;
}

static inline void *budget_allocate(void *context, size_t size) {
    struct parse_budget *budget = context;
    size = (size + 7) & ~(size_t)7;
    // Long text allocates rarely, but in large blocks.
    bool is_late = (++budget->allocations % 256 == 0 || size > 1024) && thread_seconds() > budget->deadline;
    if (is_late || size > (size_t)(budget->end - budget->next)) longjmp(budget->exceeded, 1);
    budget->next += size;
    return budget->next - size;
}

static inline void budget_free(void *context, void *block) {}

// Returns the root, which lives in the arena, or NULL if the arena or the processor time is used up.
static inline GumboNode *gumbo_parse_within(const void *html, size_t length, void *arena, size_t size, double seconds) {
    struct parse_budget budget = {.next = arena, .end = (char *)arena + size, .deadline = thread_seconds() + seconds};
    GumboOptions options = kGumboDefaultOptions;
    options.allocator = budget_allocate;
    options.deallocator = budget_free;
    options.userdata = &budget;
    options.max_errors = 0;
    if (setjmp(budget.exceeded)) return NULL;
    return gumbo_parse_with_options(&options, html, length)->root;
}
