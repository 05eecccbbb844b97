import Testing
import XCTest

// Without an entry point SwiftPM generates one, and needs the compiler's index to look for XCTest cases. There are none.
if CommandLine.arguments.contains("swift-testing") { await Testing.__swiftPMEntryPoint() as Never }
XCTMain([])
