#include "shared.h"

// ncurses 6.1 and later allocate colour pairs automatically. macOS ships an older version, so a fixed-size table is used there. To test
// that path on other platforms, build with -Xcc -DCNCURSES_NUMBERS_PAIRS.
#if NCURSES_VERSION_MAJOR * 100 + NCURSES_VERSION_MINOR >= 601 && !defined(CNCURSES_NUMBERS_PAIRS)

void reset_pairs(void) {}

int terminal_color_pair(int foreground, int background) {
  int pair = alloc_pair(foreground, background);
  return pair > 0 ? pair : 0;
}

bool fill_cell(cchar_t *cell, const wchar_t *text, attr_t attributes, int pair) {
  return setcchar(cell, text, attributes, 0, &pair) == OK;
}

#else

static struct { short foreground, background; } pairs[256];
static short pair_count;

void reset_pairs(void) { pair_count = 0; }

int terminal_color_pair(int foreground, int background) {
  for (short i = 0; i < pair_count; i++) {
    if (pairs[i].foreground == foreground && pairs[i].background == background) return i + 1;
  }
  // Pair 0 is the terminal's default colours, and is the fallback when no pairs are left.
  if (pair_count + 1 >= COLOR_PAIRS || pair_count == sizeof pairs / sizeof pairs[0]) return 0;
  if (init_pair((short)(pair_count + 1), (short)foreground, (short)background) != OK) return 0;
  pairs[pair_count].foreground = (short)foreground;
  pairs[pair_count].background = (short)background;
  return ++pair_count;
}

bool fill_cell(cchar_t *cell, const wchar_t *text, attr_t attributes, int pair) {
  return setcchar(cell, text, attributes, (short)pair, NULL) == OK;
}

#endif
