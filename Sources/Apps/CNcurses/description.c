#include "shared.h"

#include <stdlib.h>
#include <string.h>
#include <term.h>
#include <unistd.h>

bool terminal_is_tty(int descriptor) { return isatty(descriptor) == 1; }

static bool has_string(const char *capability) {
  char *text = tigetstr(capability);
  return text && text != (char *)-1;
}

struct terminal_description terminal_describe(const char *name) {
  struct terminal_description description = {0};
  int status = 0;
  // setupterm fails with status 1 if the entry exists but isn't usable by curses. Such a terminal still counts as known.
  if (setupterm(name, STDOUT_FILENO, &status) != OK && status != 1) return description;
  description.is_known = true;
  description.can_be_drawn_on = has_string("cup") && has_string("clear");
  description.is_direct_color = tigetflag("RGB") > 0 || tigetnum("RGB") > 0 || has_string("RGB");
  description.color_count = tigetnum("colors");
  del_curterm(cur_term);
  return description;
}

bool supports_ansi(void) {
  const char *move = tigetstr("cup");
  return move && move != (char *)-1 && strncmp(move, "\033[", 2) == 0;
}

// The tputs callback receives one character at a time and has no context argument, so its state is global.
static char *sink;
static size_t sink_length, sink_capacity;

static int sink_character(int character) {
  if (sink_length < sink_capacity) sink[sink_length++] = (char)character;
  return character;
}

static void add(const char *text) {
  if (text && text != (char *)-1) tputs(text, 1, sink_character);
}

size_t terminal_restore_bytes(const char *name, char *bytes, size_t capacity) {
  int status = 0;
  if (setupterm(name, STDOUT_FILENO, &status) != OK) return 0;
  sink = bytes;
  sink_length = 0;
  sink_capacity = capacity;
  char *mouse_mode = tigetstr("XM");
  if (mouse_mode && mouse_mode != (char *)-1) {
    // Older ncurses versions lack `tiparm`, and `tparm` requires all nine arguments.
    add(tparm(mouse_mode, 0L, 0L, 0L, 0L, 0L, 0L, 0L, 0L, 0L));
  } else if (has_string("kmous")) {
    // Older terminfo entries don't say how to disable the mouse. This is the sequence that ncurses uses for them.
    add("\033[?1000l");
  }
  // Also disable motion reporting and SGR reports, which input.c enables.
  if (has_string("kmous")) add("\033[?1002l\033[?1006l");
  if (supports_ansi()) add("\033[?2004l");
  add(tigetstr("rmkx"));
  add(tigetstr("rmacs"));
  add(tigetstr("sgr0"));
  add(tigetstr("op"));
  add(tigetstr("cnorm"));
  add(tigetstr("rmcup"));
  del_curterm(cur_term);
  return sink_length;
}
