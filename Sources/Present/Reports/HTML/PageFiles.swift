/// Style sheet and script of the report, which the live page uses as well.
package enum PageFiles {
    package static let style = EmbeddedFiles.report_css
    package static let script = EmbeddedFiles.report_js
}
