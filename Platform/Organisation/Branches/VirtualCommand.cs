namespace Platform.Organisation;

/// <summary>
/// What a member or officer asks of a virtual branch or life group. Sent again under its id it does nothing more.
/// </summary>
[GenerateSerializer, Immutable, Alias("virtual-command")]
public abstract record VirtualCommand([property: Id(0)] string? RequestId);

/// <summary>Leaves at once; needs nobody. The last one to leave closes it.</summary>
[GenerateSerializer, Immutable, Alias("leave-virtual")]
public sealed record LeaveVirtual(string? RequestId) : VirtualCommand(RequestId);
