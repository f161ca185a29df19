#pragma once

#include <stddef.h>

/// A file's name, without its directory, and its contents. Both end with a zero byte.
struct fastraft_built_in_file {
  const char *_Nonnull name;
  const unsigned char *_Nonnull text;
};

/// Returns the file at `position`, or NULL after the last one.
const struct fastraft_built_in_file *_Nullable fastraft_built_in_file_at(size_t position);
