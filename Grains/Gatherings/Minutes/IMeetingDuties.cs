using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// Works out which duties a meeting fulfils. A duty is a recurring obligation of a Party organisation, such as holding
/// a certain kind of meeting each quarter. It is used when a meeting is about to end and when its minutes are signed.
/// </summary>
public interface IMeetingDuties
{
    /// <summary>What the meeting fulfils. The actor only determines <see cref="DutyProof.Kinds"/>.</summary>
    Task<DutyProof> Get(Actor actor, GatheringInfo info);

    /// <summary>What an open meeting would lack if it ended now; null if nothing.</summary>
    Task<DutyShortfall?> GetShortfallIfEnded(string gathering, DateTimeOffset now);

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

/// <summary>Which duties a finished gathering can fulfil, and what it lacks for that.</summary>
/// <param name="GroupStudy">It counts as group study (集中学习).</param>
/// <param name="ForBranches">
/// It is held above branch level or by a club, so it counts for a branch according to that branch's attendance.
/// </param>
/// <param name="Kinds">The types of meeting that the signer may choose when amending the minutes.</param>
/// <param name="ShortestMinutes">The least duration that counts. LongEnough says whether it was reached.</param>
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
    /// <summary>The year whose duty it was declared to fulfil.</summary>
    public int? ForYear { get; init; }

    /// <summary>The day on which it was held.</summary>
    public DateOnly? Day { get; init; }

    /// <summary>True for a meeting held once a year, which the signer may count for the previous year.</summary>
    public bool? IsYearly { get; init; }
}

/// <summary>Why a meeting would not count.</summary>
/// <param name="Duties">
/// The duties that it would miss. Empty if it serves none and would only fail to count as a valid gathering.
/// </param>
public sealed record DutyShortfall(DutyClaim[] Duties, bool TooShort, bool TooFew, int ShortestMinutes);

/// <summary>A duty that a gathering can serve.</summary>
/// <param name="Chosen">The signer confirmed it; until then, the agenda proposes it.</param>
/// <param name="Proves">It fulfils the duty for at least one of the organisations that it counts for.</param>
public sealed record DutyClaim(string Id, string Zh, string En, bool Chosen, bool Proves);

/// <summary>The kind of meeting and the duties that the signer of the minutes confirmed.</summary>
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
