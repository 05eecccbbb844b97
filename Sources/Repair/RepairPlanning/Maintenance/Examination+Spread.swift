package import Examination
import Gate
package import Localization

extension Examination {
    /// Which masters `spread` leaves in place because of the settings of their replicas, and how to change that.
    package func notesOnMastersHeldBack(in language: Language) -> [String] {
        let origin = StepOrigin.request(.spread)
        let planner = HandoverPlanner(self, origin: origin, finding: origin.label)
        return planner.mastersHeldBack.map { master, objection in
            language.sentences([language.localized("\(master) remains a master."), objection.text(in: language)])
        }
    }
}
