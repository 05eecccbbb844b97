#include <sqlite3.h>

// Swift cannot call variadic C functions.
static inline void sqlite_disable_memory_statistics(void) { sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0); }
