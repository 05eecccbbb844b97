package import Foundation

/// Style sheet and script of the report, which the live page uses as well.
package enum PageFiles {
    package static let style = Data(PackageResources.report_css)
    package static let script = Data(PackageResources.report_js)
}
