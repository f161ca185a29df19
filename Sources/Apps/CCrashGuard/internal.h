// Declarations internal to this target.
#ifndef CCRASHGUARD_INTERNAL_H
#define CCRASHGUARD_INTERNAL_H

#include "CCrashGuard.h"

/// Writes all the bytes, retrying short and interrupted writes. Async-signal-safe.
void write_all(int descriptor, const char *bytes, size_t length);

/// Restores the terminal if the guard is still armed. Async-signal-safe.
void crash_guard_restore(void);

/// Disconnects standard input and output from a terminal that another job has. Setting its modes would stop the process before it could
/// exit. Async-signal-safe.
void crash_guard_leave_if_in_background(void);

#endif
