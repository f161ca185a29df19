// A wrapper around openpty. Linked only into the benchmarks.
#ifndef FASTRAFT_PSEUDO_TERMINAL_H
#define FASTRAFT_PSEUDO_TERMINAL_H

#include <stdbool.h>

/// Opens a pseudo-terminal of the given size. `program_end` is the TTY, and `emulator_end` is the side that a terminal emulator would
/// hold.
bool pseudo_terminal_open(int columns, int rows, int *program_end, int *emulator_end);

#endif
