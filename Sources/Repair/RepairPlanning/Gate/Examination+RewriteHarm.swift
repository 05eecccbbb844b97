import ClusterModel
import ConfigFiles
import Examination
import Hosts
import Samples

extension Examination {
    /// A setting that CONFIG REWRITE would save, although it is meant for one start, or would save incompletely.
    func settingHarmedByRewrite(on node: NodeName) -> String? {
        guard let server = member(node), let version = server.info.flatMap(ServerVersion.init(info:)) else {
            return nil
        }
        let file = hosts.config(of: node)
        let preload = "preload-file"
        if server.config?[preload]?.isEmpty == false, file?.text(preload) == nil { return preload }
        let events = "notify-keyspace-events"
        guard let written = file?.text(events) else { return nil }
        return SettingText.reportedPart(of: written, name: events, in: version) == written ? nil : events
    }
}
