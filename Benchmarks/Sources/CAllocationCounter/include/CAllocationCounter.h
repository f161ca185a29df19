#ifndef FASTRAFT_ALLOCATION_COUNTER_H
#define FASTRAFT_ALLOCATION_COUNTER_H

#include <stdint.h>

// Returns the number of heap allocations since the process started.
uint64_t fastraft_allocation_count(void);

// Returns the heap bytes in use, including allocator overhead, or 0 if the C library can't report it.
uint64_t fastraft_bytes_in_use(void);

#endif
