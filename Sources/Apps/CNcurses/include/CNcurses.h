// The only target that uses ncurses directly. Swift can't import its macros, variadic functions and global variables, so they are wrapped
// in plain functions.
#ifndef CNCURSES_H
#define CNCURSES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

/// The capabilities of a terminal type, available before the screen is opened.
struct terminal_description {
  /// Whether there is a terminfo entry.
  bool is_known;
  /// Whether the terminal supports cursor addressing and clearing the screen.
  bool can_be_drawn_on;
  /// Whether colour numbers are 24-bit RGB values.
  bool is_direct_color;
  /// The number of colours. Zero or less means no colour support.
  int color_count;
};

/// Looks up a terminal type in terminfo.
struct terminal_description terminal_describe(const char *name);

/// Makes an entry that adds 24-bit colour to a terminal type, and returns its name. Returns NULL if this version of ncurses cannot use it.
const char *terminal_derive_direct_color(const char *name);

/// Whether the file descriptor is a terminal.
bool terminal_is_tty(int descriptor);

/// Sets the locale from the environment and returns whether its encoding is multibyte.
bool terminal_locale_is_multibyte(void);

/// Opens the screen on standard input and output with the given terminfo entry. Switches to the alternate screen and disables echo, line
/// buffering and the cursor. Returns false on failure.
bool terminal_open(const char *name);

/// Closes the screen and restores the terminal.
void terminal_close(void);

/// Builds the escape sequence that restores the named terminal without calling ncurses. Returns its length, at most `capacity`. Must be
/// called before the screen is opened.
size_t terminal_restore_bytes(const char *name, char *bytes, size_t capacity);

/// Gets the current screen size.
void terminal_size(int *rows, int *columns);

/// Enables colour, keeping the terminal's default colours. Returns false if colour is unsupported, in which case no colour pairs may be
/// requested.
bool terminal_start_color(void);

/// Returns the pair number for two colours, where -1 is the terminal's default colour. Returns 0 if no pairs are left.
int terminal_color_pair(int foreground, int background);

/// Text attribute flags.
enum terminal_attributes {
  terminal_bold = 1,
  terminal_underline = 2,
  terminal_reverse = 4,
  terminal_dim = 8,
};

/// Draws a spacing character and its combining marks in a cell. `width` is the expected number of columns. If wcwidth disagrees, the
/// character is padded or replaced to keep the columns aligned.
void terminal_put(int row, int column, const uint32_t *scalars, int count, int width, int attributes, int pair);

/// Sends pending changes to the terminal and moves the cursor, unless `row` is negative. Screen readers and braille displays follow the
/// cursor even when it is hidden.
void terminal_refresh(int row, int column, bool is_visible);

/// Resizes the ncurses screen to match the terminal. Returns whether the size changed.
bool terminal_follow_size(void);

/// Makes the next refresh repaint the whole screen.
void terminal_redraw(void);

/// Reinitializes the terminal if another process changed its modes while this one was stopped, for example by SIGSTOP. Returns whether the
/// modes had changed.
bool terminal_reinitialize(void);

/// Enables or disables mouse reporting.
void terminal_mouse(bool is_on);

/// Enables or disables reporting of mouse motion while a button is held.
void terminal_report_movements(bool is_on);

/// Sends a query to the terminal if it supports ANSI escape sequences.
void terminal_query(const char *question);

/// Reads available input without blocking. Returns the number of bytes read.
size_t terminal_read(uint8_t *bytes, size_t capacity);

/// Gets the sequence for a terminfo key capability such as `kcuu1`. Returns its length, or 0 if it is undefined.
size_t terminal_key_sequence(const char *capability, uint8_t *bytes, size_t capacity);

/// The reason that terminal_wait returned.
enum terminal_wait_result { terminal_wait_timeout, terminal_wait_input, terminal_wait_signal, terminal_wait_closed };

/// Blocks until input arrives, the pipe becomes readable, a signal is handled or the timeout expires. A negative timeout waits
/// indefinitely. SIGTSTP and SIGWINCH are unblocked only during this call, because their ncurses handlers draw to the screen.
enum terminal_wait_result terminal_wait(int signal_pipe, int milliseconds);

#endif
