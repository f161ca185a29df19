#include "shared.h"

#include <locale.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

static SCREEN *screen;

bool terminal_locale_is_multibyte(void) {
  setlocale(LC_CTYPE, "");
  return MB_CUR_MAX > 1;
}

// Unset LINES and COLUMNS. Stale values, such as those inherited through `docker exec`, would override the size reported by the kernel.
static void unset_size_variables(void) {
  struct winsize size;
  if (ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) != 0 || size.ws_row == 0 || size.ws_col == 0) return;
  unsetenv("LINES");
  unsetenv("COLUMNS");
}

// Deliver Ctrl-S, Ctrl-Q, Ctrl-V and Ctrl-\ as ordinary keys. Ctrl-C and Ctrl-Z still send signals. def_prog_mode makes ncurses restore
// these modes after a suspend.
static void disable_special_keys(void) {
  struct termios modes;
  if (tcgetattr(STDIN_FILENO, &modes) != 0) return;
  modes.c_iflag &= ~(tcflag_t)(IXON | IXOFF);
  modes.c_lflag &= ~(tcflag_t)IEXTEN;
  modes.c_cc[VQUIT] = _POSIX_VDISABLE;
  tcsetattr(STDIN_FILENO, TCSADRAIN, &modes);
  def_prog_mode();
}

// Enables or disables bracketed paste. ANSI terminals that don't support it ignore the request.
static void set_bracketed_paste(bool is_on) {
  if (!supports_ansi()) return;
  putp(is_on ? "\033[?2004h" : "\033[?2004l");
  fflush(stdout);
}

void terminal_query(const char *question) {
  if (!supports_ansi()) return;
  putp(question);
  fflush(stdout);
}

bool terminal_open(const char *name) {
  block_drawing_signals();
  unset_size_variables();
  screen = newterm(name, stdout, stdin);
  if (!screen) {
    unblock_drawing_signals();
    return false;
  }
  cbreak();
  noecho();
  nonl();
  intrflush(stdscr, FALSE);
  // Let the terminal scroll lines itself, so that the event list isn't resent on every step.
  idlok(stdscr, TRUE);
  keypad(stdscr, TRUE);
  disable_special_keys();
  // We read input ourselves, so stop ncurses from checking for typeahead while it draws.
  typeahead(-1);
  curs_set(0);
  // Do the initial refresh now, while the screen is still empty, rather than implicitly on the first read.
  refresh();
  // Until it has left and re-entered curses mode once, ncurses 6 flushes at every cursor movement, which tears frames.
  endwin();
  refresh();
  set_bracketed_paste(true);
  return true;
}

void terminal_close(void) {
  if (!screen) return;
  terminal_mouse(false);
  set_bracketed_paste(false);
  curs_set(1);
  endwin();
  delscreen(screen);
  screen = NULL;
  unblock_drawing_signals();
}

void terminal_size(int *rows, int *columns) { getmaxyx(stdscr, *rows, *columns); }

bool terminal_follow_size(void) {
  struct winsize size;
  if (ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) != 0 || size.ws_row == 0 || size.ws_col == 0) return false;
  if (!is_term_resized(size.ws_row, size.ws_col)) return false;
  resizeterm(size.ws_row, size.ws_col);
  return true;
}

bool terminal_start_color(void) {
  reset_pairs();
  return has_colors() && start_color() == OK && use_default_colors() == OK;
}

static attr_t attributes_of(int attributes) {
  attr_t result = WA_NORMAL;
  if (attributes & terminal_bold) result |= WA_BOLD;
  if (attributes & terminal_underline) result |= WA_UNDERLINE;
  if (attributes & terminal_reverse) result |= WA_REVERSE;
  if (attributes & terminal_dim) result |= WA_DIM;
  return result;
}

static void put(int row, int column, const wchar_t *text, attr_t attributes, int pair) {
  // Most cells repeat their neighbour, in a line or a gap, and setcchar is slow.
  static struct { wchar_t letter; attr_t attributes; int pair; cchar_t cell; } last;
  wchar_t letter = text[1] == 0 ? text[0] : 0;
  bool is_repeat = letter != 0 && letter == last.letter && attributes == last.attributes && pair == last.pair;
  if (!is_repeat) {
    last.letter = 0;
    if (!fill_cell(&last.cell, text, attributes, pair)) return;
    last.letter = letter;
    last.attributes = attributes;
    last.pair = pair;
  }
  mvadd_wch(row, column, &last.cell);
}

void terminal_put(int row, int column, const uint32_t *scalars, int count, int width, int attributes, int pair) {
  // Most cells hold printable ASCII, which is one column wide in every locale.
  bool is_printable_ascii = count == 1 && width == 1 && scalars[0] >= ' ' && scalars[0] <= '~';
  if (is_printable_ascii) {
    const wchar_t letter[] = {(wchar_t)scalars[0], 0};
    put(row, column, letter, attributes_of(attributes), pair);
    return;
  }
  wchar_t text[CCHARW_MAX + 1] = {0};
  int length = count < CCHARW_MAX ? count : CCHARW_MAX;
  for (int i = 0; i < length; i++) text[i] = (wchar_t)scalars[i];
  attr_t all = attributes_of(attributes);
  int own_width = wcwidth(text[0]);
  if (own_width < 1 || own_width > width) {
    // The character is unknown in this locale or too wide for its cell. A question mark is safe in any locale.
    text[0] = L'?';
    text[1] = 0;
    own_width = 1;
  }
  if (own_width < width) put(row, column + 1, L" ", all, pair);
  put(row, column, text, all, pair);
}

bool terminal_reinitialize(void) {
  struct termios modes;
  bool was_changed = tcgetattr(STDIN_FILENO, &modes) == 0 && (modes.c_lflag & (ICANON | ECHO)) != 0;
  if (was_changed) {
    // Leave and re-enter curses mode, so that the refresh resets whatever the shell changed.
    endwin();
    clearok(curscr, TRUE);
    refresh();
  }
  set_bracketed_paste(true);
  return was_changed;
}

void terminal_refresh(int row, int column, bool is_visible) {
  curs_set(is_visible ? 1 : 0);
  if (row >= 0) move(row, column);
  leaveok(stdscr, row < 0);
  refresh();
}

void terminal_redraw(void) { clearok(curscr, TRUE); }
