import Foundation
import Testing
import XCTest

// Plain `swift test` would start all tests at once, and those with deadlines would wait minutes for a thread.
// scripts/test, which sets the level, runs the tests that only compute in processes of their own.
if getenv("RCDOCTOR_TEST_LEVEL") == nil {
    setenv("SWT_EXPERIMENTAL_MAXIMUM_PARALLELIZATION_WIDTH", "\(ProcessInfo.processInfo.activeProcessorCount)", 0)
}

// Without an entry point SwiftPM generates one, and needs the compiler's index to look for XCTest cases. There are none.
if CommandLine.arguments.contains("swift-testing") { await Testing.__swiftPMEntryPoint() as Never }
XCTMain([])
