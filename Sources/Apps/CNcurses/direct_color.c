// Derives a terminfo entry with 24-bit colour from the terminal's own. The entries that come with ncurses are often not installed, and
// they separate a colour's parts with colons, which many terminals misread. All terminals with 24-bit colour read semicolons.
#include "shared.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <term.h>
#include <unistd.h>

static const char entry_name[] = "fastraft-direct";

// As in ncurses' own entries, the numbers below 8 are ANSI colours.
static const char foreground_sequence[] = "\033[%?%p1%{8}%<%t3%p1%d%e38;2;%p1%{65536}%/%d;%p1%{256}%/%{255}%&%d;%p1%{255}%&%d%;m";
static const char background_sequence[] = "\033[%?%p1%{8}%<%t4%p1%d%e48;2;%p1%{65536}%/%d;%p1%{256}%/%{255}%&%d;%p1%{255}%&%d%;m";

// The compiled format with 32-bit numbers is described in term(5). Its integers are little-endian.
enum { magic_number = 01036, absent = -1 };

static void put_integer(FILE *hex, int value, int byte_count) {
  for (int i = 0; i < byte_count; i++) fprintf(hex, "%02X", ((unsigned)value >> (8 * i)) & 0xFF);
}

static void put_string(FILE *hex, const char *text) {
  for (size_t i = 0; i <= strlen(text); i++) put_integer(hex, text[i], 1);
}

// Each section starts at an even offset.
static void pad(FILE *hex, int byte_count) { put_integer(hex, 0, byte_count % 2); }

static int count_of(const char *const *names) {
  int count = 0;
  while (names[count]) count++;
  return count;
}

static int number_of(const char *capability) {
  if (strcmp(capability, "colors") == 0) return 1 << 24;
  int number = tigetnum(capability);
  return number < 0 ? absent : number;
}

static const char *string_of(const char *capability) {
  if (strcmp(capability, "setaf") == 0) return foreground_sequence;
  if (strcmp(capability, "setab") == 0) return background_sequence;
  const char *text = tigetstr(capability);
  return text == (char *)-1 ? NULL : text;
}

static int size_of(const char *text) { return text ? (int)strlen(text) + 1 : 0; }

static void put_standard_capabilities(FILE *hex) {
  int flag_count = count_of(boolnames);
  int number_count = count_of(numnames);
  int string_count = count_of(strnames);
  int table_size = 0;
  for (int i = 0; i < string_count; i++) table_size += size_of(string_of(strnames[i]));
  const int header[] = {magic_number, sizeof entry_name, flag_count, number_count, string_count, table_size};
  for (size_t i = 0; i < sizeof header / sizeof header[0]; i++) put_integer(hex, header[i], 2);
  put_string(hex, entry_name);
  for (int i = 0; i < flag_count; i++) put_integer(hex, tigetflag(boolnames[i]) > 0, 1);
  pad(hex, (int)sizeof entry_name + flag_count);
  for (int i = 0; i < number_count; i++) put_integer(hex, number_of(numnames[i]), 4);
  int offset = 0;
  for (int i = 0; i < string_count; i++) {
    const char *text = string_of(strnames[i]);
    put_integer(hex, text ? offset : absent, 2);
    offset += size_of(text);
  }
  for (int i = 0; i < string_count; i++) {
    if (string_of(strnames[i])) put_string(hex, string_of(strnames[i]));
  }
  pad(hex, table_size);
}

// The extensions that matter here are two flags and a number: default colours, direct colour, and Unicode for lines.
static void put_extended_capabilities(FILE *hex) {
  static const char *const names[] = {"AX", "RGB", "U8", NULL};
  int name_count = count_of(names);
  int table_size = 0;
  for (int i = 0; i < name_count; i++) table_size += size_of(names[i]);
  const int header[] = {2, 1, 0, name_count, table_size};
  for (size_t i = 0; i < sizeof header / sizeof header[0]; i++) put_integer(hex, header[i], 2);
  put_integer(hex, tigetflag("AX") > 0, 1);
  put_integer(hex, true, 1);
  put_integer(hex, number_of("U8"), 4);
  int offset = 0;
  for (int i = 0; i < name_count; i++) {
    put_integer(hex, offset, 2);
    offset += size_of(names[i]);
  }
  for (int i = 0; i < name_count; i++) put_string(hex, names[i]);
}

const char *terminal_derive_direct_color(const char *name) {
  int status = 0;
  if (setupterm(name, STDOUT_FILENO, &status) != OK) return NULL;
  char *text = NULL;
  size_t length = 0;
  FILE *hex = open_memstream(&text, &length);
  if (hex) {
    fputs("hex:", hex);
    put_standard_capabilities(hex);
    put_extended_capabilities(hex);
    fclose(hex);
  }
  del_curterm(cur_term);
  if (!text) return NULL;
  const char *former = getenv("TERMINFO");
  char *kept = former ? strdup(former) : NULL;
  // Since version 6.1, ncurses reads an entry from the variable itself.
  setenv("TERMINFO", text, 1);
  bool is_usable = terminal_describe(entry_name).is_direct_color;
  if (!is_usable && kept) setenv("TERMINFO", kept, 1);
  if (!is_usable && !kept) unsetenv("TERMINFO");
  free(kept);
  free(text);
  return is_usable ? entry_name : NULL;
}
