import Foundation
import Reports

/// The files of the live page, embedded at build time.
enum PageFile: String {
    case page = "watch.html"
    case style = "watch.css"
    case script = "watch.js"
    case login = "login.html"
    case loginScript = "login.js"
    case icon = "icon.svg"
    case reportStyle = "report.css"
    case reportScript = "report.js"

    var data: Data { Data(text.utf8) }

    private var text: String {
        switch self {
        case .page: EmbeddedFiles.watch_html
        case .style: EmbeddedFiles.watch_css
        case .script: EmbeddedFiles.watch_js
        case .login: EmbeddedFiles.login_html
        case .loginScript: EmbeddedFiles.login_js
        case .icon: EmbeddedFiles.icon_svg
        case .reportStyle: PageFiles.style
        case .reportScript: PageFiles.script
        }
    }

    var type: String {
        switch rawValue.split(separator: ".").last {
        case "html": "text/html; charset=utf-8"
        case "css": "text/css; charset=utf-8"
        case "svg": "image/svg+xml"
        default: "text/javascript; charset=utf-8"
        }
    }
}
