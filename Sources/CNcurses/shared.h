// What the files of this target share.
#ifndef CNCURSES_SHARED_H
#define CNCURSES_SHARED_H

#ifndef _GNU_SOURCE
#define _GNU_SOURCE 1
#endif
#ifndef _XOPEN_SOURCE_EXTENDED
#define _XOPEN_SOURCE_EXTENDED 1
#endif
#define NCURSES_WIDECHAR 1
#include <curses.h>
#include <wchar.h>

#include "CNcurses.h"

/// Whether the terminal at hand is asked for things in the way of ANSI.
bool speaks_ansi(void);

/// Makes a character with its looks ready for the screen.
bool fill_cell(cchar_t *cell, const wchar_t *text, attr_t attributes, int pair);

/// A new screen has no pairs of colours yet.
void forget_pairs(void);

/// Keeps the signals that ncurses answers by drawing (SIGTSTP, SIGWINCH) from coming while it draws already; ``terminal_wait`` lets them in.
void hold_drawing_signals(void);

/// Puts the signal mask back.
void release_drawing_signals(void);

#endif
