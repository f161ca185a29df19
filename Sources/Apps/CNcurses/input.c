#include "shared.h"

#include <errno.h>
#include <string.h>
#include <sys/ioctl.h>
#include <term.h>
#include <unistd.h>

static bool has_xterm_mouse(void) {
  const char *prefix = tigetstr("kmous");
  return prefix && prefix != (char *)-1 && strncmp(prefix, "\033[", 2) == 0;
}

// ncurses enables only click reporting. Motion reporting is enabled just while a button is held, so that the terminal is otherwise in the
// state that ncurses expects when the process is suspended. Terminals that don't support motion reporting ignore the request.
static bool is_dragging;

void terminal_report_movements(bool is_on) {
  if (is_on == is_dragging) return;
  if (is_on && !has_xterm_mouse()) return;
  is_dragging = is_on;
  putp(is_on ? "\033[?1002h" : "\033[?1002l\033[?1000h");
  fflush(stdout);
}

void terminal_mouse(bool is_on) {
  terminal_report_movements(false);
  mousemask(is_on ? ALL_MOUSE_EVENTS : 0, NULL);
  // The older reports end at column 223, and the terminfo entries of tmux and screen don't ask for SGR reports.
  if (!has_xterm_mouse()) return;
  putp(is_on ? "\033[?1006h" : "\033[?1006l");
  fflush(stdout);
}

size_t terminal_read(uint8_t *bytes, size_t capacity) {
  int waiting = 0;
  if (ioctl(STDIN_FILENO, FIONREAD, &waiting) != 0 || waiting <= 0) return 0;
  ssize_t length;
  do { length = read(STDIN_FILENO, bytes, capacity); } while (length < 0 && errno == EINTR);
  return length > 0 ? (size_t)length : 0;
}

size_t terminal_key_sequence(const char *capability, uint8_t *bytes, size_t capacity) {
  const char *text = tigetstr(capability);
  if (!text || text == (char *)-1 || strlen(text) > capacity) return 0;
  memcpy(bytes, text, strlen(text));
  return strlen(text);
}
