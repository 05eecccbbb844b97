// libFuzzer supplies main(), and Tests/Fuzzing the entry points. SwiftPM would add a second main() to a Swift executable.
