#ifndef RCDOCTOR_CBUILD_H
#define RCDOCTOR_CBUILD_H

/// The commit that this binary was built from; empty unless RCDOCTOR_COMMIT was set during the build.
const char *rcdoctor_commit(void);

#endif
