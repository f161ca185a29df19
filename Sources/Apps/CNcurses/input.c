#include "shared.h"

#include <errno.h>
#include <string.h>
#include <sys/ioctl.h>
#include <term.h>
#include <unistd.h>

// ncurses enables only click reporting. Motion reporting is enabled just while a button is held, so that the terminal is otherwise in the
// state that ncurses expects when the process is suspended. Terminals that don't support motion reporting ignore the request.
static bool is_dragging;

void terminal_report_movements(bool is_on) {
  if (is_on == is_dragging) return;
  const char *prefix = tigetstr("kmous");
  bool is_xterm = prefix && prefix != (char *)-1 && strncmp(prefix, "\033[", 2) == 0;
  if (is_on && !is_xterm) return;
  is_dragging = is_on;
  putp(is_on ? "\033[?1002h" : "\033[?1002l\033[?1000h");
  fflush(stdout);
}

void terminal_mouse(bool is_on) {
  terminal_report_movements(false);
  mousemask(is_on ? ALL_MOUSE_EVENTS : 0, NULL);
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
