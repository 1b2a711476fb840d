namespace Platform.Organisation;

/// <summary>
/// A request that a member or officer sends to an <see cref="IVirtualBranchGrain"/>. Sending it again with the same
/// request id has no further effect.
/// </summary>
[GenerateSerializer, Immutable, Alias("virtual-command")]
public abstract record VirtualCommand([property: Id(0)] string? RequestId);

/// <summary>Leaves a virtual branch or life group at once. It closes when its last member leaves.</summary>
[GenerateSerializer, Immutable, Alias("leave-virtual")]
public sealed record LeaveVirtual(string? RequestId) : VirtualCommand(RequestId);
