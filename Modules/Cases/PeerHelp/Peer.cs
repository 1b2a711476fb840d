using System.Text.Json.Serialization;

namespace Modules.Cases;

/// <summary>The names are stored; never rename one.</summary>
internal enum PeerLevel
{
    Committee,
    GeneralBranch,
    Branch,
}

/// <summary>What a secretary says of themselves in order to take part.</summary>
internal sealed record PeerCard(
    PeerLevel Level,
    [Text(30)] string Industry,
    [Text(30)] string[] Offers,
    [Text(30)] string[] Needs
);

/// <param name="Card">Absent: the secretary no longer takes part.</param>
internal sealed record SetPeerCard(string? RequestId, [Optional] PeerCard? Card);

/// <summary>Another secretary in the list.</summary>
/// <param name="Matches">Those of their offers that the reader needs, and of their needs that the reader offers.</param>
internal sealed record Peer(
    string Member,
    string Name,
    string NodeName,
    PeerCard Card,
    string[] Matches,
    bool InCluster
);

/// <summary>The list is for those who are in it themselves.</summary>
/// <param name="Level">Of the reader's own organisation, for a first card.</param>
/// <param name="Joint">Joint cases with an outcome in the whole hub; absent below 5, like <paramref name="Helpful"/>.</param>
internal sealed record PeersView(
    PeerCard? Card,
    PeerLevel Level,
    Peer[] Items,
    string? Next,
    long? Joint,
    long? Helpful
);

internal sealed record RequestPeerHelp(
    string? RequestId,
    string? Member,
    [Text(CaseFile.MaxName)] string? Subject,
    [Text(CaseFile.MaxText, Lines = true)] string? Text
);

/// <summary>The steps that only a joint case has.</summary>
internal enum JointStep
{
    Yes,
    No,
    Propose,
    Accept,
    Helpful,
}

/// <param name="Version">Of the outcome that is accepted.</param>
internal sealed record TakeJointStep(
    string? RequestId,
    [property: JsonRequired] JointStep Step,
    [Optional, Text(4_000, Lines = true)] string? Text,
    [Optional] int? Version
);

/// <summary>What the page of a joint case shows beside the case.</summary>
internal sealed record JointView(JointStep[] May, Accord? Outcome);

/// <summary>The audit's names for what is done here. They are stored: never rename one.</summary>
internal static class PeerActions
{
    public const string Look = "peer.look";
}
