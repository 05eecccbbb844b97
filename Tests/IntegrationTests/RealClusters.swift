import TestSupport
import Testing

/// Everything that is proved on real servers with the built binary.
@Suite(.scheduled) enum RealClusters {}
