/// Why a measurement is incomplete.
package enum MeasurementGap: String, Sendable, FactConvertible {
    case skipped, reset, refused
    case noAnswer = "no_answer"
    case tooManyClients = "too_many_clients"
}
