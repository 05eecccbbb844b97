// These functions, unlike SHA256() of OpenSSL 3, load no configuration and no provider, and can't fail.
#define OPENSSL_API_COMPAT 10101
#include <openssl/sha.h>
