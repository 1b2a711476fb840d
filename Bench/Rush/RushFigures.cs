using System.Diagnostics.CodeAnalysis;

namespace Bench.Rush;

/// <summary>What a rush on one server came to.</summary>
internal record CrowdFigures
{
    public int Members { get; init; }
    public int Seconds { get; init; }

    /// <summary>From the tap until somebody has a seat and has heard the speaker.</summary>
    public int SeatedP50Ms { get; init; }
    public int SeatedP95Ms { get; init; }
    public int LongestWaitMs { get; init; }

    /// <summary>People who were refused for good at any step, or were not through after five minutes.</summary>
    public int Refused { get; init; }
    public int Retries { get; init; }

    /// <summary>Those that neither Chromium nor the page would make: the person saw an error and tapped again.</summary>
    public int RetriesByHand { get; init; }
    public required IReadOnlyDictionary<string, int> RetryCauses { get; init; }
    public required IReadOnlyDictionary<string, int> RefusalCauses { get; init; }

    /// <summary>From the first tap to the last seat.</summary>
    public double SeatsPerSecond { get; init; }

    /// <summary>In the best three seconds.</summary>
    public double BestSeatsPerSecond { get; init; }
    public required IReadOnlyList<int> SeatsInEachSecond { get; init; }

    /// <summary>By how many places somebody's turn to be seated differs from their turn to tap.</summary>
    public int OutOfTurnP95 { get; init; }
    public int OutOfTurnMost { get; init; }

    /// <summary>For one person, as Chromium makes them, with the socket's and the later ones.</summary>
    public int Requests { get; init; }
    public int RequestsToSound { get; init; }
    public int ConnectionsToSound { get; init; }
    public int CallsToSound { get; init; }

    /// <summary>Requests and calls in the three seconds after the first sound.</summary>
    public int LaterSteps { get; init; }

    /// <summary>Of each person's slowest.</summary>
    public int LaterP95Ms { get; init; }
    public double HandshakesPerMember { get; init; }
    public double ResumedPerMember { get; init; }

    /// <summary>All that the server used from the first tap to the last seat.</summary>
    public double HubCpuMsPerMember { get; init; }

    /// <summary>What it used from then until the last later step had ended.</summary>
    public double LaterCpuMsPerMember { get; init; }
    public double? NginxCpuMsPerMember { get; init; }
    public double LoadCpuMsPerMember { get; init; }

    /// <summary>Near 1, the times are the load generator's and not the hub's.</summary>
    public double LoadCoreShare { get; init; }

    /// <summary>The same in its busiest three seconds, with the time that it had to wait for its core.</summary>
    public double LoadPeakCoreShare { get; init; }
    public bool LoadFilledItsCore => LoadPeakCoreShare >= 0.9;
}

/// <summary>How the chair and the first listeners fared during the rush. Packets and messages count once for each listener.</summary>
/// <param name="VoiceP95Ms">From the chair's socket to a listener's, without a page's buffer.</param>
/// <param name="ChairRequestP95Ms">Each on a new connection that resumes a session.</param>
/// <param name="ChairWithoutTicketP95Ms">As from an iPhone, which resumes no session: its page keeps one connection open.</param>
/// <param name="ChairFailures">Posts and requests that were refused or never answered.</param>
internal sealed record SeatedFigures(
    int VoiceP95Ms,
    int Packets,
    int PacketsLost,
    int Messages,
    int MessagesLost,
    int SocketsLost,
    int MicrophonesLost,
    int ChairAckP95Ms,
    int ChairRequestP95Ms,
    int ChairWithoutTicketP95Ms,
    int ChairFailures
);

/// <summary>The hub's figures, and all that was measured beside them.</summary>
internal sealed record RushFigures : CrowdFigures
{
    [SetsRequiredMembers]
    public RushFigures(CrowdFigures hub)
        : base(hub) { }

    public string Way { get; init; } = "";

    /// <summary>The real Chromium's time to seated and hearing; null if it did not come or get in.</summary>
    public int? BrowserSeatedMs { get; init; }

    /// <summary>As the hub counts them afterwards.</summary>
    public int? Present { get; init; }

    /// <summary>The crowd, the chair, the first listeners and the real Chromium.</summary>
    public int PresentExpected { get; init; }
    public SeatedFigures? AlreadySeated { get; init; }
    public double? FloorCpuMsPerMember => Floor?.HubCpuMsPerMember;
    public CrowdFigures? Floor { get; init; }

    /// <summary>For the same crowd in a gathering without a speaker. The floor has none either.</summary>
    public double? QuietCpuMsPerMember => Quiet?.HubCpuMsPerMember;
    public CrowdFigures? Quiet { get; init; }
    public IReadOnlyList<string> Visit { get; init; } = [];
}
