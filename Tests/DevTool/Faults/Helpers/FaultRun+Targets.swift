import Lab

extension FaultRun {
    func first(_ place: FaultTarget) throws(LabError) -> LabMember {
        guard let member = members(place).first else {
            throw LabError.noCandidate(fault: fault, missing: "a \(place.rawValue)")
        }
        return member
    }
}

extension FaultQuery {
    var isAnybody: Bool { if case .anybody = self { true } else { false } }
}
