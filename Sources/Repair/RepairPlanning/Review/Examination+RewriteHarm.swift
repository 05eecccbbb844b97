import ClusterModel
import ConfigFiles
import Deployment
import Examination
import Hosts

extension Examination {
    /// A setting that CONFIG REWRITE would save, although it is meant for one start, or would save incompletely.
    func settingHarmedByRewrite(on node: NodeName) -> String? {
        guard let server = deployment.running(node), let version = server.version else {
            return nil
        }
        let file = hosts.config(of: node)
        let preload = "preload-file"
        if server.isSet(preload), file?.text(preload) == nil { return preload }
        let events = "notify-keyspace-events"
        guard let written = file?.text(events) else { return nil }
        return SettingText.reportedPart(of: written, name: events, in: version) == written ? nil : events
    }
}
