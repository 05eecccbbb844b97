/// Why the files of a server contain an address.
package enum AddressPurpose: String, Sendable, FactConvertible {
    case replicaof, monitor, announced, published
    case announcedBus = "announced_bus"
}
