using Platform.Storage;
using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>Which duties of organisational life a meeting serves.</summary>
public interface IMeetingDuties
{
    Task<DutyProof> Get(Actor actor, GatheringInfo info);

    /// <summary>What an open meeting would lack if it ended now; null if nothing.</summary>
    Task<DutyShortfall?> IfEnded(string gathering, DateTimeOffset now);

    /// <summary>Checks the kind, the duties and the year that the signer of the minutes chose.</summary>
    Task<(Refusal? Refusal, ServedDuties? Served)> Confirm(
        Actor actor,
        GatheringInfo info,
        GatheringType? kind,
        string[]? duties,
        int? forYear
    );

    /// <summary>Within how many days minutes are to be signed, by the policy of that day.</summary>
    Task<int> SignDays(DateOnly day, CancellationToken cancellation);
}

/// <summary>Which duties a gathering that is over can serve, and what it lacks.</summary>
/// <param name="GroupStudy">It is 集中学习.</param>
/// <param name="ForBranches">It is held above the branches or by a club, so each branch's own people decide whether it counts there.</param>
/// <param name="Kinds">The kinds that an amendment can give it.</param>
public sealed record DutyProof(
    DutyClaim[] Duties,
    bool GroupStudy,
    bool IsSigned,
    bool LongEnough,
    bool EnoughPresent,
    int ShortestMinutes,
    bool ForBranches,
    GatheringType[] Kinds
)
{
    /// <summary>The year that it was said to be for.</summary>
    public int? ForYear { get; init; }

    /// <summary>The day on which it was held.</summary>
    public DateOnly? Day { get; init; }

    /// <summary>Its signer can give it the year before that of its day.</summary>
    public bool? IsYearly { get; init; }
}

/// <summary>Why a meeting would not count.</summary>
/// <param name="Duties">Those it would miss. Empty if it serves none, and would only not be 有效组织生活.</param>
public sealed record DutyShortfall(DutyClaim[] Duties, bool TooShort, bool TooFew, int ShortestMinutes);

/// <summary>A duty that a gathering can serve.</summary>
/// <param name="Chosen">The signer confirmed it; until then, the agenda proposes it.</param>
/// <param name="Proves">The gathering meets what this duty asks, for at least one organisation.</param>
public sealed record DutyClaim(string Id, string Zh, string En, bool Chosen, bool Proves);

/// <summary>What a signature says that the gathering was.</summary>
[GenerateSerializer, Immutable, Alias("served-duties")]
public sealed record ServedDuties([property: Id(0)] GatheringType Kind, [property: Id(1)] string[] Duties) : IRoomWrite
{
    [Id(2)]
    public int? ForYear { get; init; }

    RowWrite IRoomWrite.Row(string gathering) =>
        Sql.Must(
            $"update gathering set type = {Kind}, duties = {string.Join(' ', Duties)}, for_year = {ForYear} where id = {gathering}"
        );
}
