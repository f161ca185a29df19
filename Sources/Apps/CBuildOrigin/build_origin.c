#include "build_origin.h"

#ifndef FASTRAFT_COMMIT
#define FASTRAFT_COMMIT ""
#endif

const char *build_origin_commit(void) { return FASTRAFT_COMMIT; }
