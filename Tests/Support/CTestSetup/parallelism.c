#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

// Plain `swift test` would start all tests at once, and those with deadlines would wait minutes for a thread. The limit must
// be set before swift-testing starts, which Swift code can't do: with a custom entry point, SwiftPM 6.3 runs only XCTest.
__attribute__((constructor)) static void limit_parallel_tests(void) {
    // scripts/test schedules the tests itself.
    if (getenv("RCDOCTOR_TEST_LEVEL")) return;
    char width[24];
    snprintf(width, sizeof width, "%ld", sysconf(_SC_NPROCESSORS_ONLN));
    setenv("SWT_EXPERIMENTAL_MAXIMUM_PARALLELIZATION_WIDTH", width, 0);
}
