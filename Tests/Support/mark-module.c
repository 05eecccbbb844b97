// A server module whose command MARK KEY sets the key, and is written to the AOF under its own name.
//
// It looks up the few functions of the module API that it needs, so that no header of a server is required.

typedef int GetAPI(const char *name, void *function);
typedef int Command(void *context, void **arguments, int count);

static void *(*call)(void *context, const char *command, const char *format, ...);
static int (*replicate)(void *context);
static int (*reply)(void *context, const char *text);

static int mark(void *context, void **arguments, int count) {
    if (count == 2) call(context, "SET", "sc", arguments[1], "marked");
    replicate(context);
    return reply(context, "OK");
}

int RedisModule_OnLoad(void *context, void **arguments, int count) {
    GetAPI *get = *(GetAPI **)context;
    void (*describe)(void *, const char *, int, int);
    int (*create)(void *, const char *, Command *, const char *, int, int, int);
    get("RedisModule_SetModuleAttribs", &describe);
    get("RedisModule_CreateCommand", &create);
    get("RedisModule_Call", &call);
    get("RedisModule_ReplicateVerbatim", &replicate);
    get("RedisModule_ReplyWithSimpleString", &reply);
    describe(context, "mark", 1, 1);
    return create(context, "mark", mark, "write", 1, 1, 1);
}
