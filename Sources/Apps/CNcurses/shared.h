// Declarations internal to this target.
#ifndef CNCURSES_SHARED_H
#define CNCURSES_SHARED_H

// Package.swift defines the macros that enable wide characters.
#include <curses.h>
#include <wchar.h>

#include "CNcurses.h"

/// Returns whether the current terminal uses ANSI escape sequences.
bool supports_ansi(void);

/// Initializes an ncurses cell from text, attributes and a colour pair.
bool fill_cell(cchar_t *cell, const wchar_t *text, attr_t attributes, int pair);

/// Resets the colour pair table for a new screen.
void reset_pairs(void);

/// Blocks SIGTSTP and SIGWINCH, because their ncurses handlers draw and must not interrupt our drawing. ``terminal_wait`` unblocks them.
void block_drawing_signals(void);

/// Restores the previous signal mask.
void unblock_drawing_signals(void);

#endif
